// Calls report("processed", value) for each record. A crash may repeat records, but loses none.
void atLeastOnce(String topic, String group) throws Exception {
    // TODO: create a consumer in that group, subscribe, and poll in a loop.
    // TODO: process and commit, in the right order.
    throw new UnsupportedOperationException("atLeastOnce is not written yet");
}

// Calls report("processed", value) for each record. A crash may lose records, but repeats none.
void atMostOnce(String topic, String group) throws Exception {
    // TODO: the same loop, with the other order.
    throw new UnsupportedOperationException("atMostOnce is not written yet");
}
