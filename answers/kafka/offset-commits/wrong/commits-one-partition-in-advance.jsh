// caught by: at-most-once-repeats-nothing
// Commits only one partition before it processes the batch, and the others afterwards.
// the model answer
void atMostOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            if (batch.isEmpty()) continue;
            var first = batch.partitions().iterator().next();
            reader.commitSync(Map.of(first, batch.nextOffsets().get(first)));
            for (var each : batch) report("processed", each.value());
            reader.commitSync();
        }
    }
}
