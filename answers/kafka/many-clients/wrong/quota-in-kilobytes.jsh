// caught by: noisy-client-is-throttled
// Takes the quota's unit for kilobytes.
kafka-configs --alter --entity-type clients --entity-name $noisy --add-config producer_byte_rate=200
kafka-configs --alter --entity-type brokers --entity-name 1 --add-config max.connections.per.ip=3000,max.connections.per.ip.overrides=127.0.0.1:2100
