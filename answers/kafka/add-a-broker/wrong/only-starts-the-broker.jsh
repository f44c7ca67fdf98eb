// caught by: replicas-are-balanced
// Starts the broker, and moves nothing.
/predict replicas-at-first 0
/start kafka4
/await
