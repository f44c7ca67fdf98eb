// caught by: records-are-sent
// sendAll leaves out an entry whose value is empty.
// the model answer
void sendAll(String topic, Map<String, String> records) {
    try (var sender = producer()) {
        records.forEach((key, value) -> {
            if (!value.isEmpty()) sender.send(new ProducerRecord<>(topic, key, value));
        });
    }
}
