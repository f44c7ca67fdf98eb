// caught by: voters-were-found
// Runs the examples, and answers nothing.
// the lesson's own lines
