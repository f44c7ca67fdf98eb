// caught by: empty-start-was-predicted
// Expects a new broker to get its share by itself.
/predict replicas-at-first 4
/start kafka4
/await
kafka-reassign-partitions --execute --reassignment-json-file /dev/stdin <<END
{"version":1,"partitions":[
  {"topic":"$orders","partition":0,"replicas":[4,2]},
  {"topic":"$orders","partition":1,"replicas":[4,3]},
  {"topic":"$orders","partition":2,"replicas":[3,4]},
  {"topic":"$orders","partition":3,"replicas":[1,4]}]}
END
/await
