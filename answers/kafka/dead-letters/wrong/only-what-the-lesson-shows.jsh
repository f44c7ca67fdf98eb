// caught by: invalid-records-are-parked
// the lesson's own lines
