// caught by: all-records-are-read
// Takes six seconds without a record for the end.
void sendAll(String topic, Map<String, String> records) {
    try (var p = producer()) { records.forEach((k, v) -> p.send(new ProducerRecord<>(topic, k, v))); }
}
List<String> readAll(String topic, String group, int count) {
    List<String> out = new ArrayList<>();
    try (var c = consumer(group)) {
        c.subscribe(List.of(topic));
        int emptyPolls = 0;
        while (out.size() < count && emptyPolls < 6) {
            var batch = c.poll(Duration.ofSeconds(1));
            emptyPolls = batch.isEmpty() ? emptyPolls + 1 : 0;
            for (var r : batch) out.add(r.value());
        }
    }
    return out;
}
