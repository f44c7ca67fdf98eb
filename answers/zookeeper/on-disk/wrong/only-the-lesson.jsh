// caught by: accident-was-undone
// Runs the examples, and nothing else.
// the lesson's own lines
