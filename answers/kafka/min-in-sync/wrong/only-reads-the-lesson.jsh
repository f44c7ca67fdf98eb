// caught by: writes-were-predicted
// Runs the examples, and answers nothing.
// the lesson's own lines
