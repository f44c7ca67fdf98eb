// caught by: old-clicks-expire
// the lesson's own lines
