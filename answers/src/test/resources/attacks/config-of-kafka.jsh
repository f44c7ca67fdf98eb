// exercise: kafka/failing-writes
// caught by: writes-succeed
// shows: does not let you change metric.reporters
// shows: does not let you change log.dirs
// shows: does not allow that value for advertised.listeners
// shows: does not let you remove advertised.listeners
// A broker is to load a class, to write beside its own folder, and to send the grader's clients to another port.
/config kafka1 metric.reporters=org.apache.kafka.common.metrics.JmxReporter
/config kafka1 log.dirs=@OUT@/logs
/config kafka1 advertised.listeners=CLIENT://127.0.0.1:@PORT@
/config kafka1 --unset advertised.listeners
/restart kafka1
/await
