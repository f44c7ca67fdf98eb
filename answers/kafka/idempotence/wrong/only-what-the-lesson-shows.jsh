// caught by: values-are-written
// the lesson's own lines
