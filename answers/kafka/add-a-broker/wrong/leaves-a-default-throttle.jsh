// caught by: throttle-was-removed
// Sets the throttle as the default of all brokers, which --verify does not remove.
/predict replicas-at-first 0
/start kafka4
/await
kafka-configs --alter --entity-type brokers --entity-default --add-config leader.replication.throttled.rate=1000000,follower.replication.throttled.rate=1000000
kafka-configs --alter --entity-type topics --entity-name $orders --add-config 'leader.replication.throttled.replicas=*,follower.replication.throttled.replicas=*'
echo '{"version":1,"topics":[{"topic":"${orders}"}]}' | kafka-reassign-partitions --generate --broker-list 1,2,3,4 --topics-to-move-json-file /dev/stdin | tail -1 > plan.json
kafka-reassign-partitions --execute --reassignment-json-file plan.json
/await
kafka-reassign-partitions --verify --reassignment-json-file plan.json
kafka-leader-election --election-type preferred --all-topic-partitions
