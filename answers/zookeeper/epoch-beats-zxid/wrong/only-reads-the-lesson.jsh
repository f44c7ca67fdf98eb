// caught by: first-and-third-elected
// Runs the examples, and starts nothing.
// the lesson's own lines
