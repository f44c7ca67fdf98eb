// caught by: no-gap-after-a-lost-request
// The producer would keep trying, but the program's own time limit ends before the outage does.
void publish(String topic, List<String> values) throws Exception {
    try (var sender = producer(Map.of("enable.idempotence", "true"))) {
        for (String value : values) {
            sender.send(new ProducerRecord<>(topic, value)).get(10, TimeUnit.SECONDS);
        }
    }
}
