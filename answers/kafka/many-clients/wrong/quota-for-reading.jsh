// caught by: noisy-client-is-throttled
// Limits what the client reads, not what it writes.
kafka-configs --alter --entity-type brokers --entity-name 1 --add-config max.connections.per.ip=3000
kafka-configs --alter --entity-type clients --entity-name $noisy --add-config consumer_byte_rate=204800
