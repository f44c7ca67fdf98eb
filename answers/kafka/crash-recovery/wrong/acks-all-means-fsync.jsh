// caught by: losses-were-predicted
// Believes that acks=all waits for the disks.
/predict kill-one-replica no
/predict power-one-replica yes
/predict power-one-of-three no
/predict power-all-three no
kafka-topics --create --topic $safe --partitions 1 --replication-factor 3 --config flush.messages=1
