// caught by: topic-keeps-three-copies
// the starter file
