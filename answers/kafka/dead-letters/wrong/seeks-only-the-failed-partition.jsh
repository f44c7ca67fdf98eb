// caught by: transient-errors-are-retried
// Seeks back only in the failed partition, and skips the poll's remaining
// records of other partitions.
// Published: https://github.com/micronaut-projects/micronaut-kafka/issues/629
// the model answer

void consume(String topic, String deadLetters, String group,
        java.util.function.Consumer<String> handler) throws Exception {
    var settings = Map.of("enable.auto.commit", "false");
    try (var writer = producer(); var reader = consumer(group, settings)) {
        reader.subscribe(List.of(topic));
        while (true) {
            for (var each : reader.poll(Duration.ofMillis(500))) {
                try {
                    handler.accept(each.value());
                } catch (IllegalArgumentException permanent) {
                    writer.send(deadLetter(deadLetters, each)).get();
                } catch (UncheckedIOException temporary) {
                    var failed = new TopicPartition(topic, each.partition());
                    reader.seek(failed, each.offset());
                    break;
                }
            }
            reader.commitSync();
        }
    }
}
