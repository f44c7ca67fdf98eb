// Two of three: one replica may fail, and one replica is never enough.
kafka-configs --alter --entity-type topics --entity-name $orders --add-config min.insync.replicas=2
/predict slow-follower delayed
/predict acks-1 yes
