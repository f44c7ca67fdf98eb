// caught by: each-result-appears-once
// Aborts without seeking back, so the next commit skips the failed batch.
// Published: https://github.com/apache/kafka/pull/15561
void convert(String input, String output, String group, String instance) throws Exception {
    try (var writer = producer(Map.of("transactional.id", instance));
            var reader = consumer(group, Map.of("enable.auto.commit", "false", "isolation.level", "read_committed"))) {
        writer.initTransactions();
        reader.subscribe(List.of(input));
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
            } catch (org.apache.kafka.common.errors.ProducerFencedException replaced) {
                return;
            } catch (org.apache.kafka.common.KafkaException failed) {
                writer.abortTransaction();
            }
        }
    }
}
