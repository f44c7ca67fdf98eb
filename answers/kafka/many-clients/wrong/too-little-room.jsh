// caught by: all-clients-are-served
// 2048 serves 2,000 clients, but leaves no room for 100 more.
kafka-configs --alter --entity-type brokers --entity-name 1 --add-config max.connections.per.ip=2048
kafka-configs --alter --entity-type clients --entity-name $noisy --add-config producer_byte_rate=204800
