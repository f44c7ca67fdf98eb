// caught by: topic-was-kept
// Deletes the topic and creates it again, which loses its records.
/predict replicas-at-first 0
/start kafka4
/await
kafka-topics --delete --topic $orders
kafka-topics --create --if-not-exists --topic $orders --partitions 8 --replication-factor 2
