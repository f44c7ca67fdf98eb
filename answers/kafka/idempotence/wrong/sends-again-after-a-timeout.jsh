// caught by: waits-for-a-late-reply
// The producer is idempotent, but a second send is a new record.
void publish(String topic, List<String> values) throws Exception {
    try (var sender = producer(Map.of("enable.idempotence", "true"))) {
        for (String value : values) {
            var payment = new ProducerRecord<String, String>(topic, value);
            try {
                sender.send(payment).get(3, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                sender.send(payment).get();
            }
        }
    }
}
