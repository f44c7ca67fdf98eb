// caught by: outdated-addresses-disappear
// The cleaner does not read the active segment.
/predict first-offset 5
kafka-configs --alter --topic $clicks --add-config retention.ms=259200000
kafka-configs --alter --topic $addresses --add-config cleanup.policy=compact,min.cleanable.dirty.ratio=0.01
producer().send(new ProducerRecord<>(given("addresses"), given("customer"), null)).get()
