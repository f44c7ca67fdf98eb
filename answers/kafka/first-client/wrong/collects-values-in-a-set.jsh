// caught by: all-records-are-read
// Collects the values in a set, which drops a record whose value is repeated.
// the model answer

List<String> readAll(String topic, String group, int count) throws Exception {
    Set<String> values = new LinkedHashSet<>();
    try (var reader = consumer(group)) {
        reader.subscribe(List.of(topic));
        for (int received = 0; received < count; ) {
            var batch = reader.poll(Duration.ofSeconds(1));
            received += batch.count();
            batch.forEach(each -> values.add(each.value()));
        }
    }
    return new ArrayList<>(values);
}
