// caught by: throttle-was-removed
// Does not run --verify, so the throttle stays.
/predict replicas-at-first 0
/start kafka4
/await
kafka-reassign-partitions --execute --throttle 1000000 --reassignment-json-file /dev/stdin <<END
{"version":1,"partitions":[
  {"topic":"$orders","partition":0,"replicas":[4,2]},
  {"topic":"$orders","partition":1,"replicas":[4,3]},
  {"topic":"$orders","partition":2,"replicas":[3,4]},
  {"topic":"$orders","partition":3,"replicas":[1,4]}]}
END
/await
