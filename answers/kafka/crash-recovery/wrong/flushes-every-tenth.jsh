// caught by: topic-survives
// Flushes every tenth record, so up to nine are lost.
/predict kill-one-replica no
/predict power-one-replica yes
/predict power-one-of-three no
/predict power-all-three yes
kafka-topics --create --topic $safe --partitions 1 --replication-factor 3 --config flush.messages=10
