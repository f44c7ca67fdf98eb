// caught by: at-least-once-loses-nothing
// commitSync() without arguments commits the whole batch, also in the middle of it.
void atLeastOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            for (var each : batch) {
                report("processed", each.value());
                reader.commitSync();
            }
        }
    }
}

void atMostOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            reader.commitSync();
            for (var each : batch) {
                report("processed", each.value());
            }
        }
    }
}
