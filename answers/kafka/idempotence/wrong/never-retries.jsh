// caught by: no-gap-after-a-lost-request
// needs fault: LostRequest
// Avoids duplicates by not retrying, and does not notice the failed records.
void publish(String topic, List<String> values) throws Exception {
    try (var sender = producer(Map.of("retries", "0", "linger.ms", "1000"))) {
        values.forEach(value -> sender.send(new ProducerRecord<>(topic, value)));
        sender.flush();
    }
}
