// caught by: first-offset-was-predicted
// Offsets 5 and 6 are too old, but share a segment with younger records.
/predict first-offset 7
kafka-configs --alter --topic $clicks --add-config retention.ms=259200000
kafka-configs --alter --topic $addresses --add-config cleanup.policy=compact,max.compaction.lag.ms=1000
producer().send(new ProducerRecord<>(given("addresses"), given("customer"), null)).get()
