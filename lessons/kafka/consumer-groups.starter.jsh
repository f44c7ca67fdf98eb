// Reads the topic as a member of the group, until the JVM ends.
void consume(String topic, String group, String protocol) throws Exception {
    // TODO: create a consumer in that group, with that group.protocol.
    // TODO: subscribe, and call report("owns", numbers) with all its partitions whenever they change.
    // TODO: poll in a loop, and call report("processed", value) for each record.
    throw new UnsupportedOperationException("consume is not written yet");
}
