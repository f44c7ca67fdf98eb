// caught by: one-failure-is-tolerated
// Requires every replica, so one failure stops the writes.
kafka-configs --alter --entity-type topics --entity-name $orders --add-config min.insync.replicas=3
/predict slow-follower delayed
/predict acks-1 yes
