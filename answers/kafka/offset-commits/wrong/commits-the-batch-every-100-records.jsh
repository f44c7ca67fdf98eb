// caught by: at-least-once-loses-nothing
// After every 100 records it calls commitSync(), which commits the whole batch.
void atLeastOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            int uncommitted = 0;
            for (var each : reader.poll(Duration.ofMillis(300))) {
                report("processed", each.value());
                uncommitted++;
                // A crash should not repeat more than 100 records.
                if (uncommitted == 100) {
                    reader.commitSync();
                    uncommitted = 0;
                }
            }
            if (uncommitted > 0) reader.commitSync();
        }
    }
}

void atMostOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(300));
            if (batch.isEmpty()) continue;
            reader.commitSync();
            for (var each : batch) report("processed", each.value());
        }
    }
}
