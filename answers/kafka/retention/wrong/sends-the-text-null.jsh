// caught by: customer-is-deleted
// The text "null" is an ordinary value.
/predict first-offset 5
kafka-configs --alter --topic $clicks --add-config retention.ms=259200000
kafka-configs --alter --topic $addresses --add-config cleanup.policy=compact,max.compaction.lag.ms=1000
producer().send(new ProducerRecord<>(given("addresses"), given("customer"), "null")).get()
