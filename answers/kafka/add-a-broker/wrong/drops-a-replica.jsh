// caught by: topic-was-kept
// Names one broker for a partition, which lowers its replication factor.
/predict replicas-at-first 0
/start kafka4
/await
kafka-reassign-partitions --execute --reassignment-json-file /dev/stdin <<END
{"version":1,"partitions":[
  {"topic":"$orders","partition":0,"replicas":[4]},
  {"topic":"$orders","partition":1,"replicas":[4,3]},
  {"topic":"$orders","partition":2,"replicas":[3,4]}]}
END
/await
