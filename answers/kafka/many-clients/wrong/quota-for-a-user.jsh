// caught by: noisy-client-is-throttled
// Sets the quota for a user of that name, not for the client id.
kafka-configs --alter --entity-type brokers --entity-name 1 --add-config max.connections.per.ip=3000
kafka-configs --alter --entity-type users --entity-name $noisy --add-config producer_byte_rate=204800
