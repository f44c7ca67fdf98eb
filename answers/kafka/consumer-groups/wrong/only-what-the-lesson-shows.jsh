// caught by: records-are-processed
// the lesson's own lines
