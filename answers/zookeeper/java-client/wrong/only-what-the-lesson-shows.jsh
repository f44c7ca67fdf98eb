// caught by: put-creates
// the lesson's own lines
