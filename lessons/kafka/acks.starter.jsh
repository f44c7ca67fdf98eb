// Sends stem + 0, stem + 1 and so on, and calls report("acknowledged", value) for each that is acknowledged.
void send(String topic, String stem, int count) throws Exception {
    // TODO: make a producer with producer(Map.of("acks", …)).
    // TODO: send each record with a callback, and return when every outcome is known.
    throw new UnsupportedOperationException("send is not written yet");
}
