// caught by: no-duplicate-after-a-lost-reply
// retries=3 makes the idempotent producer give up after four lost attempts, long before the two minutes.
void publish(String topic, List<String> values) throws Exception {
    try (var sender = producer(Map.of("enable.idempotence", "true", "acks", "all", "retries", "3"))) {
        for (String value : values) {
            sender.send(new ProducerRecord<>(topic, value)).get();
        }
    }
}
