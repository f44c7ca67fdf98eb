void publish(String topic, List<String> values) throws Exception {
    // The defaults, acks=all and unlimited retries, are what idempotence needs.
    try (var sender = producer(Map.of("enable.idempotence", "true"))) {
        List<Future<RecordMetadata>> sends = new ArrayList<>();
        for (String value : values) {
            sends.add(sender.send(new ProducerRecord<>(topic, value)));
        }
        // The producer retries by itself. get() throws if it has given up.
        for (var send : sends) {
            send.get();
        }
    }
}
