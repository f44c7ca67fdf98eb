// caught by: branch-is-not-needed
// Runs the examples, and nothing else.
// the lesson's own lines
