// caught by: no-record-is-lost
// flush() returns normally when the broker has refused an earlier record.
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
            Future<RecordMetadata> last = null;
            for (var each : reader.poll(Duration.ofMillis(500))) {
                for (boolean done = false; !done; ) {
                    try {
                        handler.accept(each.value());
                        done = true;
                    } catch (IllegalArgumentException permanent) {
                        last = writer.send(deadLetter(deadLetters, each));
                        writer.flush();
                        done = true;
                    } catch (UncheckedIOException temporary) {
                        Thread.sleep(100);
                    }
                }
            }
            if (last != null) last.get();
            reader.commitSync();
        }
    }
}
