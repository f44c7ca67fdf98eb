// caught by: leaders-are-balanced
// Makes kafka4 the preferred leader, but holds no election.
/predict replicas-at-first 0
/start kafka4
/await
kafka-reassign-partitions --execute --reassignment-json-file /dev/stdin <<END
{"version":1,"partitions":[
  {"topic":"$orders","partition":0,"replicas":[4,1]},
  {"topic":"$orders","partition":1,"replicas":[4,2]},
  {"topic":"$orders","partition":2,"replicas":[3,4]},
  {"topic":"$orders","partition":3,"replicas":[1,4]}]}
END
/await
