// caught by: values-are-written
// the starter file
