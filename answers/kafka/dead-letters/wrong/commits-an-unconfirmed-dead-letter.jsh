// caught by: no-record-is-lost
// Commits without waiting until the broker has stored the dead letter.
// Published: https://github.com/yaalalabs/agent-kernel/pull/630
// the model answer

void consume(String topic, String deadLetters, String group,
        java.util.function.Consumer<String> handler) throws Exception {
    var settings = Map.of("enable.auto.commit", "false");
    try (var writer = producer(); var reader = consumer(group, settings)) {
        reader.subscribe(List.of(topic));
        while (true) {
            for (var each : reader.poll(Duration.ofMillis(500))) {
                while (true) {
                    try {
                        handler.accept(each.value());
                        break;
                    } catch (IllegalArgumentException permanent) {
                        writer.send(deadLetter(deadLetters, each));
                        break;
                    } catch (UncheckedIOException temporary) {
                        Thread.sleep(100);
                    }
                }
            }
            reader.commitSync();
        }
    }
}
