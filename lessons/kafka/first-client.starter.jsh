// Sends each entry as one record, and returns when the broker has them all.
void sendAll(String topic, Map<String, String> records) throws Exception {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", bootstrapServers());
    // TODO: add the two serializers, and create a KafkaProducer.
    // TODO: send the records, and wait for the broker.
    throw new UnsupportedOperationException("sendAll is not written yet");
}

// Returns the values of the count records that the topic has.
List<String> readAll(String topic, String group, int count) throws Exception {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", bootstrapServers());
    // TODO: add the two deserializers, the group, and where a new group begins.
    // TODO: create a KafkaConsumer, subscribe, and poll until you have count values.
    throw new UnsupportedOperationException("readAll is not written yet");
}
