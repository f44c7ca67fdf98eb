// caught by: settings-are-allowed
// Runs the examples, and defines no method.
// the lesson's own lines
