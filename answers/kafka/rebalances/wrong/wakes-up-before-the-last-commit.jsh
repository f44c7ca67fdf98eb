// caught by: restart-moves-nothing
// Calls wakeup() before its last commit, which makes that commit throw.
// Published: https://github.com/apache/storm/issues/5966
// the model answer

void consume(String topic, String group, String instance,
        BooleanSupplier running) throws Exception {
    Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>();
    try (var reader = consumer(group, settings(instance))) {
        reader.subscribe(List.of(topic));
        while (running.getAsBoolean()) {
            if (!done.isEmpty()) reader.commitSync(done);
            done.clear();
            var batch = reader.poll(Duration.ofMillis(200));
            for (var each : batch) report("processed", each.value());
            done.putAll(batch.nextOffsets());
        }
        reader.wakeup();
        if (!done.isEmpty()) reader.commitSync(done);
    }
}
