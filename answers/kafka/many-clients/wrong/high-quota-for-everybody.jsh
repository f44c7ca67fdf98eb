// caught by: others-are-not-throttled
// Leaves a default quota that a short burst does not exceed.
kafka-configs --alter --entity-type brokers --entity-name 1 --add-config max.connections.per.ip=2100
kafka-configs --alter --entity-type clients --entity-default --add-config producer_byte_rate=1048576
kafka-configs --alter --entity-type clients --entity-name $noisy --add-config producer_byte_rate=204800
