// caught by: no-acknowledged-record-is-lost
// It sleeps instead of waiting for the outcomes, and does not create its producer with producer(…).
/predict acks-0 yes
/predict acks-1 yes
/predict acks-all no
kafka-topics --create --topic $topic --partitions 1 --replication-factor 3 --config min.insync.replicas=2
void send(String topic, String stem, int count) throws Exception {
    Map<String, Object> settings = Map.of("bootstrap.servers", bootstrapServers(), "acks", "all");
    var sender = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    for (int n = 0; n < count; n++) {
        String value = stem + n;
        sender.send(new ProducerRecord<>(topic, value), (metadata, failure) -> {
            if (failure == null) report("acknowledged", value);
        });
    }
    Thread.sleep(6 * count);
}
