void convert(String input, String output, String group, String instance) throws Exception {
    try (var writer = producer(Map.of("transactional.id", instance));
            var reader = consumer(group, Map.of("enable.auto.commit", "false", "isolation.level", "read_committed"))) {
        // Fences the previous instance, and ends its open transaction.
        writer.initTransactions();
        reader.subscribe(List.of(input));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            if (batch.isEmpty()) continue;
            // Any exception ends this instance. The next one starts at the committed offsets.
            writer.beginTransaction();
            for (var each : batch) {
                writer.send(new ProducerRecord<>(output, each.key(), each.value().toUpperCase(Locale.ROOT)));
            }
            writer.sendOffsetsToTransaction(batch.nextOffsets(), reader.groupMetadata());
            writer.commitTransaction();
        }
    }
}
