// caught by: no-gap-after-a-lost-request
// Gives up after a few seconds of losses, long before two minutes.
void publish(String topic, List<String> values) throws Exception {
    try (var sender = producer(Map.of("enable.idempotence", "true", "acks", "all", "retries", "10"))) {
        for (String value : values) sender.send(new ProducerRecord<>(topic, value)).get();
    }
}
