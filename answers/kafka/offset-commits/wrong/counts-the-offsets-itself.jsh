// caught by: at-most-once-repeats-nothing
// atMostOnce adds a batch's size to its first offset, which is too low if the offsets have a gap.
// the model answer
void atMostOnce(String topic, String group) {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(200));
            if (batch.isEmpty()) continue;
            Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
            for (var partition : batch.partitions()) {
                var records = batch.records(partition);
                next.put(partition, new OffsetAndMetadata(records.get(0).offset() + records.size()));
            }
            reader.commitSync(next);
            for (var each : batch) report("processed", each.value());
        }
    }
}
