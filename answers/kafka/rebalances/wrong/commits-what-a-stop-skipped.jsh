// caught by: restart-moves-nothing
// Skips the rest of a poll when it is asked to stop, but commits all of it.
// the model answer
void consume(String topic, String group, String instance, BooleanSupplier running) throws Exception {
    try (var reader = consumer(group, settings(instance))) {
        reader.subscribe(List.of(topic));
        while (running.getAsBoolean()) {
            var batch = reader.poll(Duration.ofMillis(200));
            for (var each : batch) {
                if (!running.getAsBoolean()) break;
                report("processed", each.value());
            }
            if (!batch.isEmpty()) reader.commitSync(batch.nextOffsets());
        }
    }
}
