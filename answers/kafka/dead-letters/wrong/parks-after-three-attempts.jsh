// caught by: transient-errors-are-retried
// An outage moves valid records to the dead-letter topic.
ProducerRecord<String, String> deadLetter(String deadLetters, ConsumerRecord<String, String> failed) {
    var letter = new ProducerRecord<>(deadLetters, failed.key(), failed.value());
    Map.of("origin-topic", failed.topic(), "origin-partition", failed.partition(), "origin-offset", failed.offset())
            .forEach((name, value) -> letter.headers().add(name, value.toString().getBytes(StandardCharsets.UTF_8)));
    return letter;
}

void consume(String topic, String deadLetters, String group, java.util.function.Consumer<String> handler)
        throws Exception {
    try (var writer = producer();
            var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            for (var each : reader.poll(Duration.ofMillis(500))) {
                int attempts = 0;
                for (boolean done = false; !done; ) {
                    try {
                        handler.accept(each.value());
                        done = true;
                    } catch (IllegalArgumentException permanent) {
                        writer.send(deadLetter(deadLetters, each)).get();
                        done = true;
                    } catch (UncheckedIOException temporary) {
                        done = ++attempts == 3;
                        if (done) writer.send(deadLetter(deadLetters, each)).get();
                    }
                }
            }
            reader.commitSync();
        }
    }
}
