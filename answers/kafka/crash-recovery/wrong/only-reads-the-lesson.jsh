// caught by: topic-has-three-replicas
// Runs the examples, and creates no topic of its own.
// the lesson's own lines
