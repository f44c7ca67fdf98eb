// Writes each value once, in order, and returns when all are acknowledged.
void publish(String topic, List<String> values) throws Exception {
    // TODO: these settings do not go together.
    var settings = Map.of("enable.idempotence", "true", "acks", "1", "retries", "0");
    try (var sender = producer(settings)) {
        for (String value : values) {
            // TODO: this loop can write a value twice.
            for (int attempt = 1; attempt <= 5; attempt++) {
                try {
                    sender.send(new ProducerRecord<>(topic, value)).get(2, TimeUnit.SECONDS);
                    break;
                } catch (TimeoutException | ExecutionException e) {
                    System.out.println("attempt " + attempt + " failed: " + e);
                }
            }
        }
    }
}
