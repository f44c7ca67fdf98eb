// caught by: every-broker-runs
// Kills a broker by hand, and leaves it down.
/predict kill-one-replica no
/predict power-one-replica yes
/predict power-one-of-three no
/predict power-all-three yes
kafka-topics --create --topic $safe --partitions 1 --replication-factor 3 --config flush.messages=1
/kill kafka1
