// caught by: each-result-appears-once
// Commits past a batch after it has repeated that batch five times.
// Published: https://github.com/apache/kafka/pull/15561
void convert(String input, String output, String group, String instance) throws Exception {
    try (var writer = producer(Map.of("transactional.id", instance));
            var reader = consumer(group, Map.of("enable.auto.commit", "false", "isolation.level", "read_committed"))) {
        writer.initTransactions();
        reader.subscribe(List.of(input));
        int repeats = 0;
        while (true) {
            var batch = reader.poll(Duration.ofMillis(200));
            if (batch.isEmpty()) continue;
            try {
                writer.beginTransaction();
                for (var each : batch) writer.send(new ProducerRecord<>(output, each.key(), each.value().toUpperCase()));
                Map<TopicPartition, OffsetAndMetadata> positions = new HashMap<>();
                for (var partition : reader.assignment()) positions.put(partition, new OffsetAndMetadata(reader.position(partition)));
                writer.sendOffsetsToTransaction(positions, reader.groupMetadata());
                writer.commitTransaction();
                repeats = 0;
            } catch (org.apache.kafka.common.errors.ProducerFencedException replaced) {
                return;
            } catch (org.apache.kafka.common.KafkaException failed) {
                writer.abortTransaction();
                if (repeats++ < 5) {
                    Thread.sleep(1000);
                    for (var partition : batch.partitions()) reader.seek(partition, batch.records(partition).get(0).offset());
                } else {
                    reader.commitSync();
                    repeats = 0;
                }
            }
        }
    }
}
