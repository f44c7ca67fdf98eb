// caught by: each-result-appears-once
// Uses a random transactional.id, so a replacement does not fence the old
// instance.
// Published: https://github.com/databricks/iceberg-kafka-connect/issues/200
void convert(String input, String output, String group, String instance) throws Exception {
    try (var writer = producer(Map.of("transactional.id", "" + UUID.randomUUID()));
            var reader = consumer(group, Map.of("enable.auto.commit", "false", "isolation.level", "read_committed"))) {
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
