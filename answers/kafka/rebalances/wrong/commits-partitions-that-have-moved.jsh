// caught by: no-record-is-lost
// Keeps committing its last offsets of partitions that another member owns now.
// the model answer
void consume(String topic, String group, String instance, BooleanSupplier running) throws Exception {
    Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>();
    try (var reader = consumer(group, settings(instance))) {
        reader.subscribe(List.of(topic));
        while (running.getAsBoolean()) {
            var batch = reader.poll(Duration.ofMillis(200));
            for (var each : batch) report("processed", each.value());
            done.putAll(batch.nextOffsets());
            try {
                if (!batch.isEmpty()) reader.commitSync(done);
            } catch (CommitFailedException evicted) {
                // The next poll joins the group again.
            }
        }
    }
}
