// caught by: outdated-addresses-disappear
// The check sees the outdated values go, but later than the task allows.
/predict first-offset 5
kafka-configs --alter --topic $clicks --add-config retention.ms=259200000
kafka-configs --alter --topic $addresses --add-config cleanup.policy=compact,max.compaction.lag.ms=8000
producer().send(new ProducerRecord<>(given("addresses"), given("customer"), null)).get()
