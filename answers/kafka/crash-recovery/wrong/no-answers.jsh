// caught by: questions-are-answered
// Predicts nothing.
kafka-topics --create --topic $safe --partitions 1 --replication-factor 3 --config flush.messages=1
