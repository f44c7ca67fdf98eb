// caught by: no-gap-after-a-lost-request
// With this delivery.timeout.ms the producer gives up long before the two minutes.
void publish(String topic, List<String> values) throws Exception {
    var settings = Map.of("enable.idempotence", "true", "request.timeout.ms", "10000", "delivery.timeout.ms", "30000");
    try (var sender = producer(settings)) {
        for (String value : values) {
            sender.send(new ProducerRecord<>(topic, value)).get();
        }
    }
}
