// caught by: old-clicks-expire
// Also deletes clicks that are younger than three days.
/predict first-offset 5
kafka-configs --alter --topic $clicks --add-config retention.ms=259200000
kafka-configs --alter --topic $addresses --add-config cleanup.policy=compact,max.compaction.lag.ms=1000
producer().send(new ProducerRecord<>(given("addresses"), given("customer"), null)).get()
admin.deleteRecords(Map.of(new TopicPartition(given("clicks"), 0), RecordsToDelete.beforeOffset(9))).all().get()
