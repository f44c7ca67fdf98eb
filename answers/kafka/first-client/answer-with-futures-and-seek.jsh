// Keeps one producer open and waits for each record. Reads without a group.
KafkaProducer<String, String> shared;

void sendAll(String topic, Map<String, String> records) throws Exception {
    if (shared == null) {
        shared = producer();
    }
    for (var entry : records.entrySet()) {
        shared.send(new ProducerRecord<>(topic, entry.getKey(), entry.getValue())).get();
    }
}

List<String> readAll(String topic, String group, int count) {
    Map<String, Object> settings = Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers());
    var values = new LinkedList<String>();
    try (var reader = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
        var partitions = reader.partitionsFor(topic).stream()
                .map(each -> new TopicPartition(topic, each.partition()))
                .toList();
        reader.assign(partitions);
        reader.seekToBeginning(partitions);
        while (values.size() < count) {
            for (var each : reader.poll(Duration.ofMillis(100))) {
                values.addFirst(each.value());
            }
        }
    }
    return values;
}
