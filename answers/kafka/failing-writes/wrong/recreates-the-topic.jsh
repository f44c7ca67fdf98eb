// caught by: records-survive
// Deletes the topic and creates it again.
// cause: compaction
/stop app
kafka-topics --delete --topic $topic
kafka-topics --create --topic $topic --config retention.ms=2592000000
/start app
