// caught by: others-are-not-throttled
// Sets a default quota, which slows down every client.
kafka-configs --alter --entity-type brokers --entity-name 1 --add-config max.connections.per.ip=3000
kafka-configs --alter --entity-type clients --entity-default --add-config producer_byte_rate=204800
