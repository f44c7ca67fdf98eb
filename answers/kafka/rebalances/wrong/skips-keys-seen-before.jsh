// caught by: no-record-is-lost
// It takes a record for a repeat if it has seen its key before.
// the model answer
Set<String> seen = new HashSet<>();

void consume(String topic, String group, String instance,
        BooleanSupplier running) throws Exception {
    try (var reader = consumer(group, settings(instance))) {
        reader.subscribe(List.of(topic));
        while (running.getAsBoolean()) {
            var batch = reader.poll(Duration.ofMillis(200));
            for (var each : batch) {
                if (seen.add(each.key())) report("processed", each.value());
            }

            try {
                if (!batch.isEmpty()) reader.commitSync(batch.nextOffsets());
            } catch (CommitFailedException evicted) {
            }
        }
    }
}
