// caught by: broker-was-added
// Restarts an old broker, so that it notices the new one.
/predict replicas-at-first 0
/start kafka4
/await
/restart kafka1
/await
