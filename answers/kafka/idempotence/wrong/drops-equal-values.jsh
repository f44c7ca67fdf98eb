// caught by: values-are-written
// It takes equal values for duplicates, and sends only the first.
// the model answer
void publish(String topic, List<String> values) throws Exception {
    try (var sender = producer(Map.of("enable.idempotence", "true"))) {
        List<Future<RecordMetadata>> results = new ArrayList<>();
        for (String value : new LinkedHashSet<>(values)) {
            results.add(sender.send(new ProducerRecord<>(topic, value)));
        }
        for (var result : results) {
            result.get();
        }
    }
}
