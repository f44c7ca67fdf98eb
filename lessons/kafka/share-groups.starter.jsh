KafkaShareConsumer<String, String> shareConsumer(String group, Map<String, ?> more) {
    var settings = new HashMap<String, Object>(more);
    settings.put("bootstrap.servers", bootstrapServers());
    settings.put("group.id", group);
    return new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
}

// Passes each task to the handler. Kafka has a type named Consumer too, so this one needs its package.
void work(String topic, String group, java.util.function.Consumer<String> handler) throws Exception {
    // TODO: poll in a loop, and call handler.accept(value) for each record.
    // TODO: tell the broker what became of each task.
    throw new UnsupportedOperationException("work is not written yet");
}
