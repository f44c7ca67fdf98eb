void publish(String topic, List<String> values) throws Exception {
    var settings = Map.of("enable.idempotence", "true", "acks", "all", "request.timeout.ms", "2000");
    try (var sender = producer(settings)) {
        for (String value : values) {
            sender.send(new ProducerRecord<>(topic, value)).get();
        }
    }
}
