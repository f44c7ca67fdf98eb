// caught by: every-broker-runs
// Starts only one of the two killed brokers again.
kafka-topics --create --topic $one --partitions 1 --replication-factor 3 --config min.insync.replicas=1
kafka-topics --create --topic $two --partitions 1 --replication-factor 3 --config min.insync.replicas=2

/predict writes-min-1 yes yes yes no
/predict writes-min-2 yes yes no no

/predict reads-min-1 yes yes yes no
/predict reads-min-2 yes yes yes no
/predict lost 0

/kill kafka1
/await
/predict in-sync-1 2 3

/kill kafka2
/await
/predict in-sync-2 3

/start kafka2
/await
