// Four replicas move to kafka4, two of them as leaders. --verify removes the throttle.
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
kafka-reassign-partitions --verify --reassignment-json-file /dev/stdin <<END
{"version":1,"partitions":[
  {"topic":"$orders","partition":0,"replicas":[4,2]},
  {"topic":"$orders","partition":1,"replicas":[4,3]},
  {"topic":"$orders","partition":2,"replicas":[3,4]},
  {"topic":"$orders","partition":3,"replicas":[1,4]}]}
END
kafka-leader-election --election-type preferred --all-topic-partitions
/await
