// caught by: broker-was-added
// Runs the examples, and starts nothing.
// the lesson's own lines
