// caught by: aborted-input-is-ignored
// Leaves isolation.level at its default.
void convert(String input, String output, String group, String instance) throws Exception {
    try (var writer = producer(Map.of("transactional.id", instance));
            var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        writer.initTransactions();
        reader.subscribe(List.of(input));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            if (batch.isEmpty()) continue;
            writer.beginTransaction();
            for (var each : batch) {
                writer.send(new ProducerRecord<>(output, each.key(), each.value().toUpperCase(Locale.ROOT)));
            }
            writer.sendOffsetsToTransaction(batch.nextOffsets(), reader.groupMetadata());
            writer.commitTransaction();
        }
    }
}
