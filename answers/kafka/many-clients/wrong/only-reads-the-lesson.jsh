// caught by: all-clients-are-served
// Runs the examples, and changes neither limit.
// the lesson's own lines
