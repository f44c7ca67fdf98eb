// caught by: each-server-was-restarted
// Runs the examples, and restarts nothing.
// the lesson's own lines
