// caught by: members-were-replaced
// Runs the examples, and nothing else.
// the lesson's own lines
