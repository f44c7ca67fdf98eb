// caught by: all-servers-are-used
// the starter file
