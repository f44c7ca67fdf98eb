// caught by: next-offset-is-committed
// Commits the offset after the batch's last record, and so leaves out the other partition.
// the model answer
void atLeastOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            Map<TopicPartition, OffsetAndMetadata> next = Map.of();
            for (var each : batch) {
                report("processed", each.value());
                next = Map.of(new TopicPartition(topic, each.partition()), new OffsetAndMetadata(each.offset() + 1));
            }
            reader.commitSync(next);
        }
    }
}
