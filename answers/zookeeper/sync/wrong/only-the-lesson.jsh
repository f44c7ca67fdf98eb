// caught by: read-works
// Runs the examples, and nothing else.
// the lesson's own lines
