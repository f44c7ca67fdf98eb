// caught by: writes-were-predicted
// Sets the right minimum, but answers only one of the two questions.
kafka-configs --alter --entity-type topics --entity-name $orders --add-config min.insync.replicas=2
/predict slow-follower delayed
