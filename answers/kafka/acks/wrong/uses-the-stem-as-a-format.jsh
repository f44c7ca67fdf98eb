// caught by: records-are-acknowledged
// It builds a format string from the stem, which may contain %.
// the model answer
void send(String topic, String stem, int count) throws Exception {
    try (var sender = producer(Map.of("acks", "all"))) {
        for (int n = 0; n < count; n++) {
            String value = String.format(stem + "%d", n);
            sender.send(new ProducerRecord<>(topic, value), (stored, error) -> {
                if (error == null) {
                    report("acknowledged", value);
                } else {
                    System.err.println(value + " not acknowledged: " + error);
                }
            });
        }
        sender.flush();
    }
}
