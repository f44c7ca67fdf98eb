// caught by: all-records-are-read
// It identifies a record by partition and offset without a separator, so p1@10 and p11@0 are the same.
void sendAll(String topic, Map<String, String> records) throws Exception {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", bootstrapServers());
    settings.put("key.serializer", StringSerializer.class.getName());
    settings.put("value.serializer", StringSerializer.class.getName());
    try (var sender = new KafkaProducer<String, String>(settings)) {
        for (var entry : records.entrySet()) {
            sender.send(new ProducerRecord<String, String>(topic, entry.getKey(), entry.getValue()));
        }
        sender.flush();
    }
}

List<String> readAll(String topic, String group, int count) throws Exception {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", bootstrapServers());
    settings.put("key.deserializer", StringDeserializer.class.getName());
    settings.put("value.deserializer", StringDeserializer.class.getName());
    settings.put("group.id", group);
    settings.put("auto.offset.reset", "earliest");
    // A rebalance can deliver a record again, so keep one value for each place in the topic.
    Map<String, String> byPlace = new LinkedHashMap<>();
    try (var reader = new KafkaConsumer<String, String>(settings)) {
        reader.subscribe(List.of(topic));
        while (byPlace.size() < count) {
            for (var each : reader.poll(Duration.ofMillis(250))) {
                byPlace.put("" + each.partition() + each.offset(), each.value());
            }
        }
    }
    return new ArrayList<>(byPlace.values());
}
