// caught by: all-records-are-read
// Uses a group of its own, so a later call continues where the earlier one stopped.
// the model answer

List<String> readAll(String topic, String group, int count) throws Exception {
    List<String> values = new ArrayList<>();
    try (var reader = consumer("readers-of-" + topic)) {
        reader.subscribe(List.of(topic));
        while (values.size() < count) {
            reader.poll(Duration.ofSeconds(1)).forEach(each -> values.add(each.value()));
        }
    }
    return values;
}
