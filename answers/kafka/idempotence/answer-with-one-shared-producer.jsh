// Keeps one producer open, waits for each record, and retries after a short request timeout.
KafkaProducer<String, String> shared;

void publish(String topic, List<String> values) throws Exception {
    if (shared == null) {
        Properties settings = new Properties();
        settings.put(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers());
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, 2000);
        shared = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }
    for (String value : values) {
        shared.send(new ProducerRecord<>(topic, "payment", value)).get();
    }
}
