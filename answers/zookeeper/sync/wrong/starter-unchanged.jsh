// caught by: read-works
// Hands in the starter file.
// the starter file
