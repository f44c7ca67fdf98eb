// caught by: at-least-once-loses-nothing
// Commits the offsets of records that still wait in its own buffer.
// Published: https://github.com/mlrun/storey/pull/618
// the model answer

void atLeastOnce(String topic, String group) throws Exception {
    List<String> buffer = new ArrayList<>();
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            batch.forEach(each -> buffer.add(each.value()));
            if (batch.isEmpty() || buffer.size() >= 100) {
                for (String value : buffer) report("processed", value);
                buffer.clear();
            }
            reader.commitSync();
        }
    }
}
