// caught by: transient-errors-are-retried
// The pause between attempts doubles from 100 ms up to 30 seconds, so from the fifth failure on the record is not tried again within a second.
ProducerRecord<String, String> copyOf(ConsumerRecord<String, String> r, String deadLetters) {
    var copy = new ProducerRecord<>(deadLetters, r.key(), r.value());
    copy.headers().add("origin-topic", r.topic().getBytes(StandardCharsets.UTF_8));
    copy.headers().add("origin-partition", String.valueOf(r.partition()).getBytes(StandardCharsets.UTF_8));
    copy.headers().add("origin-offset", String.valueOf(r.offset()).getBytes(StandardCharsets.UTF_8));
    return copy;
}

void consume(String topic, String deadLetters, String group, java.util.function.Consumer<String> handler) throws Exception {
    try (var out = producer(); var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(200));
            for (var r : batch) {
                long pause = 100;
                while (true) {
                    try {
                        handler.accept(r.value());
                        break;
                    } catch (IllegalArgumentException invalid) {
                        out.send(copyOf(r, deadLetters)).get();
                        break;
                    } catch (java.io.UncheckedIOException outage) {
                        Thread.sleep(pause);
                        pause = Math.min(pause * 2, 30_000);
                    }
                }
            }
            if (!batch.isEmpty()) reader.commitSync();
        }
    }
}
