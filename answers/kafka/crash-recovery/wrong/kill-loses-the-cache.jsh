// caught by: losses-were-predicted
// Believes that a killed process takes the page cache with it.
/predict kill-one-replica yes
/predict power-one-replica yes
/predict power-one-of-three no
/predict power-all-three yes
kafka-topics --create --topic $safe --partitions 1 --replication-factor 3 --config flush.messages=1
