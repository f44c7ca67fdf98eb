// caught by: billing-has-caught-up
// the lesson's own lines
// cause: poison-record
