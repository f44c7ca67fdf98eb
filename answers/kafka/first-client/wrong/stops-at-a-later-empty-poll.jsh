// caught by: all-records-are-read
// Waits for the first records, but then takes an empty poll for the end.
void sendAll(String topic, Map<String, String> records) {
    try (var p = producer()) { records.forEach((k, v) -> p.send(new ProducerRecord<>(topic, k, v))); }
}
List<String> readAll(String topic, String group, int count) {
    List<String> out = new ArrayList<>();
    try (var c = consumer(group)) {
        c.subscribe(List.of(topic));
        while (true) {
            var batch = c.poll(Duration.ofSeconds(1));
            if (batch.isEmpty() && !out.isEmpty()) return out;
            for (var r : batch) out.add(r.value());
        }
    }
}
