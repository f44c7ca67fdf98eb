// caught by: at-least-once-loses-nothing
// Polls on, and so commits, while another thread is still processing.
void atLeastOnce(String topic, String group) throws Exception {
    var executor = Executors.newSingleThreadExecutor();
    try (var reader = consumer(group, Map.of())) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            batch.forEach(each -> executor.execute(() -> report("processed", each.value())));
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
