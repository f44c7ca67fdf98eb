void atLeastOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            for (var each : batch) {
                report("processed", each.value());
            }
            // A crash before this line repeats the batch.
            reader.commitSync();
        }
    }
}

void atMostOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            // A crash after this line loses the rest of the batch.
            reader.commitSync();
            for (var each : batch) {
                report("processed", each.value());
            }
        }
    }
}
