// caught by: at-least-once-loses-nothing
// After a batch it commits the end of each partition, which is past the records that it has not polled yet.
// the model answer
void atLeastOnce(String topic, String group) {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(200));
            if (batch.isEmpty()) continue;
            Map<TopicPartition, OffsetAndMetadata> ends = new HashMap<>();
            reader.endOffsets(batch.partitions()).forEach((partition, end) -> ends.put(partition, new OffsetAndMetadata(end)));
            for (var each : batch) report("processed", each.value());
            reader.commitSync(ends);
        }
    }
}
