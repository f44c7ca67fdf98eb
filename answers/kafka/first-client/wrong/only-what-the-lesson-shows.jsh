// caught by: records-are-sent
// the lesson's own lines
