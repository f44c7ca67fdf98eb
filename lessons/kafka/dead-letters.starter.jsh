// Passes each value to the handler. Kafka has a type named Consumer too, so this one needs its package.
void consume(String topic, String deadLetters, String group, java.util.function.Consumer<String> handler)
        throws Exception {
    // TODO: poll in a loop, and call handler.accept(value) for each record.
    // TODO: park the record after an IllegalArgumentException, and retry it after an UncheckedIOException.
    // TODO: commit only what is processed or parked.
    throw new UnsupportedOperationException("consume is not written yet");
}
