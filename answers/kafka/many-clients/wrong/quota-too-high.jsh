// caught by: noisy-client-is-throttled
// Throttles the client, but only at 250 KB/s.
kafka-configs --alter --entity-type clients --entity-name $noisy --add-config producer_byte_rate=256000
kafka-configs --alter --entity-type brokers --entity-name 1 --add-config max.connections.per.ip=3000
