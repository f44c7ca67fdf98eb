// caught by: throttle-was-removed
// Sets the throttle as the default of all brokers, which --verify does not remove.
/predict replicas-at-first 0
/start kafka4
/await
kafka-configs --alter --entity-type brokers --entity-default --add-config leader.replication.throttled.rate=1000000,follower.replication.throttled.rate=1000000
kafka-configs --alter --entity-type topics --entity-name $orders --add-config 'leader.replication.throttled.replicas=*,follower.replication.throttled.replicas=*'
kafka-reassign-partitions --execute --reassignment-json-file /dev/stdin <<END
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
