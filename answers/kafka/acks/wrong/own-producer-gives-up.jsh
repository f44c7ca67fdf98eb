// caught by: no-acknowledged-record-is-lost
// It stops at the first failure. The check must shorten the timeouts of a producer that is not from producer(…), and track its sends.
/predict acks-0 yes
/predict acks-1 yes
/predict acks-all no
kafka-topics --create --topic $topic --partitions 1 --replication-factor 3 --config min.insync.replicas=2
void send(String topic, String stem, int count) throws Exception {
    var settings = new Properties();
    settings.put("bootstrap.servers", bootstrapServers());
    settings.put("linger.ms", "0");
    try (var sender = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        for (int n = 0; n < count; n++) {
            sender.send(new ProducerRecord<>(topic, stem + n)).get();
            report("acknowledged", stem + n);
        }
    }
}
