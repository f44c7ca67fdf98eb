// caught by: records-are-processed
// the starter file
