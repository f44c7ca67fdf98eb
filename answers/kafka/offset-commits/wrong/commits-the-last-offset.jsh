// caught by: next-offset-is-committed
// Commits the offset of the record, not that of the next one.
void atLeastOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            for (var each : batch) {
                report("processed", each.value());
                var partition = new TopicPartition(each.topic(), each.partition());
                reader.commitSync(Map.of(partition, new OffsetAndMetadata(each.offset())));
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
