// caught by: no-gap-after-a-lost-request
// A hundred retries outlast the outage of the check, but not two minutes.
void publish(String topic, List<String> values) throws Exception {
    try (var sender = producer(Map.of("enable.idempotence", "true", "acks", "all", "retries", "100"))) {
        for (String value : values) {
            sender.send(new ProducerRecord<>(topic, value)).get();
        }
    }
}
