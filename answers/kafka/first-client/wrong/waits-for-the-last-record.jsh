// caught by: send-waits-for-the-broker
// Waits only for the last record, although records of another partition can arrive later.
void sendAll(String topic, Map<String, String> records) throws Exception {
    var p = producer();
    Future<RecordMetadata> last = null;
    for (var each : records.entrySet()) last = p.send(new ProducerRecord<>(topic, each.getKey(), each.getValue()));
    last.get();
}
List<String> readAll(String topic, String group, int count) {
    List<String> out = new ArrayList<>();
    try (var c = consumer(group)) {
        c.subscribe(List.of(topic));
        while (out.size() < count) for (var r : c.poll(Duration.ofMillis(500))) out.add(r.value());
    }
    return out;
}
