// caught by: topic-has-three-replicas
// Keeps a single replica.
/predict kill-one-replica no
/predict power-one-replica yes
/predict power-one-of-three no
/predict power-all-three yes
kafka-topics --create --topic $safe --partitions 1 --replication-factor 1 --config flush.messages=1
