// caught by: waits-for-a-late-reply
// With acks=0 there is no reply to wait for.
void publish(String topic, List<String> values) throws Exception {
    try (var sender = producer(Map.of("acks", "0"))) {
        values.forEach(value -> sender.send(new ProducerRecord<>(topic, value)));
        sender.flush();
    }
}
