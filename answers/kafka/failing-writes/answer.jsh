// A dynamic default of all brokers limits the size of a batch. Remove it.
// cause: size-limit
kafka-configs --describe --all --topic $topic | grep DYNAMIC
kafka-configs --alter --entity-type brokers --entity-default --delete-config message.max.bytes
