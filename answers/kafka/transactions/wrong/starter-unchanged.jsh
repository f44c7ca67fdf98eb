// caught by: records-are-converted
// the starter file
