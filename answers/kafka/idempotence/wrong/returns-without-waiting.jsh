// caught by: waits-for-a-late-reply
// The producer is still sending when publish returns.
void publish(String topic, List<String> values) throws Exception {
    var sender = producer(Map.of("enable.idempotence", "true", "acks", "all"));
    values.forEach(value -> sender.send(new ProducerRecord<>(topic, value)));
}
