// caught by: all-servers-are-used
// the lesson's own lines
