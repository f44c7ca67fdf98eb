// caught by: topic-is-kept
// Writes succeed, but the records are gone and kafka2 is still unreachable.
kafka-topics --delete --topic $topic
kafka-topics --create --topic $topic --replica-assignment 1,1
