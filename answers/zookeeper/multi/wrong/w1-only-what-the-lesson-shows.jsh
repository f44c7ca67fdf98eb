// caught by: transfer-works
// the lesson's own lines
