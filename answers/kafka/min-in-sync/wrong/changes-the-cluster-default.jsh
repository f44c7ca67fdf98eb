// caught by: single-copy-is-rejected
// Raises the default, which the topic's own value overrides.
kafka-configs --alter --entity-type brokers --entity-default --add-config min.insync.replicas=2
/predict slow-follower delayed
/predict acks-1 yes
