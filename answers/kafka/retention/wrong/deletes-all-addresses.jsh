// caught by: current-addresses-survive
// Deleting up to an offset removes the other customers too.
admin.deleteRecords(Map.of(new TopicPartition(given("addresses"), 0), RecordsToDelete.beforeOffset(12))).all().get()
/predict first-offset 5
kafka-configs --alter --topic $clicks --add-config retention.ms=259200000
kafka-configs --alter --topic $addresses --add-config cleanup.policy=compact,max.compaction.lag.ms=1000
producer().send(new ProducerRecord<>(given("addresses"), given("customer"), null)).get()
