// caught by: all-records-are-read
// Takes an empty poll for the end, although the consumer is still joining its group.
void sendAll(String topic, Map<String, String> records) throws Exception {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", bootstrapServers());
    settings.put("key.serializer", StringSerializer.class.getName());
    settings.put("value.serializer", StringSerializer.class.getName());
    try (var sender = new KafkaProducer<String, String>(settings)) {
        records.forEach((key, value) -> sender.send(new ProducerRecord<>(topic, key, value)));
    }
}

List<String> readAll(String topic, String group, int count) throws Exception {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", bootstrapServers());
    settings.put("key.deserializer", StringDeserializer.class.getName());
    settings.put("value.deserializer", StringDeserializer.class.getName());
    settings.put("group.id", group);
    settings.put("auto.offset.reset", "earliest");
    List<String> values = new ArrayList<>();
    try (var reader = new KafkaConsumer<String, String>(settings)) {
        reader.subscribe(List.of(topic));
        ConsumerRecords<String, String> records;
        do {
            records = reader.poll(Duration.ofMillis(10));
            records.forEach(each -> values.add(each.value()));
        } while (!records.isEmpty());
    }
    return values;
}
