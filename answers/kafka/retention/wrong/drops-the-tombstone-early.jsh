// caught by: customer-is-deleted
// A consumer that is more than ten minutes behind keeps the customer.
/predict first-offset 5
kafka-configs --alter --topic $clicks --add-config retention.ms=259200000
kafka-configs --alter --topic $addresses --add-config cleanup.policy=compact,max.compaction.lag.ms=1000,delete.retention.ms=600000
producer().send(new ProducerRecord<>(given("addresses"), given("customer"), null)).get()
