// caught by: records-are-converted
// the lesson's own lines
