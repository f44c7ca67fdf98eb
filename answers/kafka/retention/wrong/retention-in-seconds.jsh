// caught by: old-clicks-expire
// The setting is in milliseconds.
/predict first-offset 5
kafka-configs --alter --topic $clicks --add-config retention.ms=259200
kafka-configs --alter --topic $addresses --add-config cleanup.policy=compact,max.compaction.lag.ms=1000
producer().send(new ProducerRecord<>(given("addresses"), given("customer"), null)).get()
