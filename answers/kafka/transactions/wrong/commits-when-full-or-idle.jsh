// caught by: records-are-converted
// Commits after 500 records or an empty poll, so a slow and steady input keeps the transaction open.
ProducerRecord<String, String> resultOf(String output, ConsumerRecord<String, String> source) {
    return new ProducerRecord<>(output, source.key(), source.value() == null ? null : source.value().toUpperCase(Locale.ROOT));
}
void convert(String input, String output, String group, String instance) throws Exception {
    try (var writer = producer(Map.of("transactional.id", instance));
         var reader = consumer(group, Map.of("isolation.level", "read_committed", "enable.auto.commit", "false"))) {
        writer.initTransactions();
        reader.subscribe(List.of(input));
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        int sent = 0;
        while (true) {
            var batch = reader.poll(Duration.ofSeconds(4));
            for (var each : batch) {
                if (sent++ == 0) writer.beginTransaction();
                writer.send(resultOf(output, each));
            }
            offsets.putAll(batch.nextOffsets());
            if (sent >= 500 || (sent > 0 && batch.isEmpty())) {
                writer.sendOffsetsToTransaction(offsets, reader.groupMetadata());
                writer.commitTransaction();
                offsets.clear();
                sent = 0;
            }
        }
    }
}
