// caught by: topic-survives
// Asks for three in-sync replicas, none of which flushes.
// needs fault: PowerLoss
/predict kill-one-replica no
/predict power-one-replica yes
/predict power-one-of-three no
/predict power-all-three yes
kafka-topics --create --topic $safe --partitions 1 --replication-factor 3 --config min.insync.replicas=3
