// caught by: records-are-converted
// Commits the record's own offset instead of the next one.
// Published: https://github.com/confluentinc/kafka-streams-examples/issues/35
void convert(String input, String output, String group, String instance) throws Exception {
    try (var writer = producer(Map.of("transactional.id", instance));
            var reader = consumer(group, Map.of("enable.auto.commit", "false", "isolation.level", "read_committed"))) {
        writer.initTransactions();
        reader.subscribe(List.of(input));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            if (batch.isEmpty()) continue;
            writer.beginTransaction();
            Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
            for (var each : batch) {
                offsets.put(new TopicPartition(input, each.partition()),
                        new OffsetAndMetadata(each.offset()));
                writer.send(new ProducerRecord<>(output, each.key(), each.value().toUpperCase(Locale.ROOT)));
            }
            writer.sendOffsetsToTransaction(offsets, reader.groupMetadata());
            writer.commitTransaction();
        }
    }
}
