// A higher limit for connections, and a quota for the one client.
kafka-configs --alter --entity-type brokers --entity-name 1 --add-config max.connections.per.ip=3000
kafka-configs --alter --entity-type clients --entity-name $noisy --add-config producer_byte_rate=204800
