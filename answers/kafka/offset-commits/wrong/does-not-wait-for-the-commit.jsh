// caught by: at-most-once-repeats-nothing
// Begins to process while the commit is still on its way.
void atLeastOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            for (var each : batch) {
                report("processed", each.value());
            }
            reader.commitSync();
        }
    }
}

void atMostOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            reader.commitAsync();
            for (var each : batch) {
                report("processed", each.value());
            }
        }
    }
}
