// caught by: send-waits-for-the-broker
// Returns while the records are still in the buffer.
void sendAll(String topic, Map<String, String> records) throws Exception {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", bootstrapServers());
    settings.put("key.serializer", StringSerializer.class.getName());
    settings.put("value.serializer", StringSerializer.class.getName());
    var sender = new KafkaProducer<String, String>(settings);
    records.forEach((key, value) -> sender.send(new ProducerRecord<>(topic, key, value)));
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
        while (values.size() < count) {
            reader.poll(Duration.ofSeconds(1)).forEach(each -> values.add(each.value()));
        }
    }
    return values;
}
