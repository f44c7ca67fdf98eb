// caught by: all-records-are-read
// readAll collects the records in a map, so records with the same key become one.
// the model answer
List<String> readAll(String topic, String group, int count) {
    Map<String, String> values = new HashMap<>();
    try (var reader = consumer(group)) {
        reader.subscribe(List.of(topic));
        int read = 0;
        while (read < count) {
            for (var each : reader.poll(Duration.ofMillis(200))) {
                values.put(each.key(), each.value());
                read++;
            }
        }
    }
    return new ArrayList<>(values.values());
}
