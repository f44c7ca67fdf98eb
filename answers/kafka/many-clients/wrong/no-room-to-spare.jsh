// caught by: all-clients-are-served
// Allows exactly 2,000, and forgets the prompt's own connections.
kafka-configs --alter --entity-type brokers --entity-name 1 --add-config max.connections.per.ip=2000
kafka-configs --alter --entity-type clients --entity-name $noisy --add-config producer_byte_rate=204800
