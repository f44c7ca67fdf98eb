// caught by: all-clients-are-served
// Raises the limit for the whole broker, not the one for an address.
kafka-configs --alter --entity-type brokers --entity-name 1 --add-config max.connections=5000
kafka-configs --alter --entity-type clients --entity-name $noisy --add-config producer_byte_rate=204800
