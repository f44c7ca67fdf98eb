// caught by: outdated-addresses-disappear
// Rolls the segments, but leaves the dirty ratio at its default.
/predict first-offset 5
kafka-configs --alter --topic $clicks --add-config retention.ms=259200000
kafka-configs --alter --topic $addresses --add-config cleanup.policy=compact,segment.ms=1000
producer().send(new ProducerRecord<>(given("addresses"), given("customer"), null)).get()
