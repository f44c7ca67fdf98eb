// caught by: transfer-works
// the starter file
