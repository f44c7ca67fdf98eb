// caught by: invalid-records-are-parked
// Takes a record for parked if the other partition had an invalid one at the same offset.
ProducerRecord<String, String> letterOf(String deadLetters, ConsumerRecord<String, String> source) {
    var letter = new ProducerRecord<>(deadLetters, source.key(), source.value());
    Map.of("origin-topic", source.topic(), "origin-partition", "" + source.partition(), "origin-offset", "" + source.offset())
            .forEach((name, text) -> letter.headers().add(name, text.getBytes(StandardCharsets.UTF_8)));
    return letter;
}
// Returns whether the record is processed; false means that it is invalid.
boolean process(String value, java.util.function.Consumer<String> handler) throws InterruptedException {
    while (true) {
        try {
            handler.accept(value);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        } catch (UncheckedIOException e) {
            Thread.sleep(200);
        }
    }
}
void consume(String topic, String deadLetters, String group, java.util.function.Consumer<String> handler) throws Exception {
    try (var writer = producer(); var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        Set<Long> parked = new HashSet<>();
        while (true) {
            var batch = reader.poll(Duration.ofMillis(300));
            for (var each : batch) {
                if (process(each.value(), handler) || parked.contains(each.offset())) continue;
                writer.send(letterOf(deadLetters, each)).get();
                parked.add(each.offset());
            }
            if (!batch.isEmpty()) reader.commitSync();
        }
    }
}
