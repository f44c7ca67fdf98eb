// caught by: all-records-are-read
// Keeps the values in a map by offset, although each partition has its own offsets.
void sendAll(String topic, Map<String, String> records) {
    try (var p = producer()) { records.forEach((k, v) -> p.send(new ProducerRecord<>(topic, k, v))); }
}
List<String> readAll(String topic, String group, int count) {
    Map<Long, String> byOffset = new TreeMap<>();
    try (var c = consumer(group)) {
        c.subscribe(List.of(topic));
        while (byOffset.size() < count) {
            for (var r : c.poll(Duration.ofSeconds(1))) byOffset.put(r.offset(), r.value());
        }
    }
    return new ArrayList<>(byOffset.values());
}
