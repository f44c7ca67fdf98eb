// caught by: all-records-are-read
// Keeps the list in a field, so a later call also returns the values of the first.
// the model answer

List<String> collected = new ArrayList<>();

List<String> readAll(String topic, String group, int count) throws Exception {
    try (var reader = consumer(group)) {
        reader.subscribe(List.of(topic));
        while (collected.size() < count) {
            reader.poll(Duration.ofSeconds(1)).forEach(each -> collected.add(each.value()));
        }
    }
    return collected;
}
