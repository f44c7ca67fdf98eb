// caught by: crash-changes-no-total
// It commits the ends of the partitions to Kafka, so its successor skips the records that the poll had not returned.
// the model answer
void addPayments(String topic, String group, DataSource database) throws Exception {
    try (var db = database.getConnection(); var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        update(db, "CREATE TABLE IF NOT EXISTS offsets (part INT PRIMARY KEY, next BIGINT NOT NULL)");
        db.setAutoCommit(false);
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            if (batch.isEmpty()) continue;
            var ends = new HashMap<TopicPartition, OffsetAndMetadata>();
            reader.endOffsets(batch.partitions()).forEach((partition, end) -> ends.put(partition, new OffsetAndMetadata(end)));
            for (var partition : batch.partitions()) {
                storedOffset(db, partition.partition());
                for (var payment : batch.records(partition)) add(db, payment);
                db.commit();
            }
            reader.commitSync(ends);
        }
    }
}
