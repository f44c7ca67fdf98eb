// caught by: writes-were-predicted
// Believes that the minimum applies to every write.
kafka-configs --alter --entity-type topics --entity-name $orders --add-config min.insync.replicas=2
/predict slow-follower delayed
/predict acks-1 no
