// caught by: records-are-sent
// the starter file
