// caught by: no-duplicate-after-a-lost-reply
// needs fault: LostReply
// Without enable.idempotence=true, acks=1 turns idempotence off and throws nothing.
void publish(String topic, List<String> values) throws Exception {
    try (var sender = producer(Map.of("acks", "1"))) {
        values.forEach(value -> sender.send(new ProducerRecord<>(topic, value)));
        sender.flush();
    }
}
