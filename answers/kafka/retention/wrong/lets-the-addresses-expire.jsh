// caught by: current-addresses-survive
// A short retention deletes current addresses as well as outdated ones.
/predict first-offset 5
kafka-configs --alter --topic $clicks --add-config retention.ms=259200000
kafka-configs --alter --topic $addresses --add-config retention.ms=300000
producer().send(new ProducerRecord<>(given("addresses"), given("customer"), null)).get()
