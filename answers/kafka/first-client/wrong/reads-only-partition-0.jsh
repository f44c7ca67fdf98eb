// caught by: all-records-are-read
// Assigns itself partition 0, and never reads another.
void sendAll(String topic, Map<String, String> records) {
    try (var p = producer()) { records.forEach((k, v) -> p.send(new ProducerRecord<>(topic, k, v))); }
}
List<String> readAll(String topic, String group, int count) {
    List<String> out = new ArrayList<>();
    try (var c = consumer(group)) {
        c.assign(List.of(new TopicPartition(topic, 0)));
        while (out.size() < count) {
            for (var r : c.poll(Duration.ofSeconds(1))) out.add(r.value());
        }
    }
    return out;
}
