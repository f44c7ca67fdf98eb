// caught by: recovery-is-complete
// Runs the examples, and leaves both topics offline.
// the lesson's own lines
