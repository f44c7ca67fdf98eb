// caught by: each-result-appears-once
// After an abort it sends only the refused result again, although the earlier ones were discarded too.
ProducerRecord<String, String> resultOf(String output, ConsumerRecord<String, String> source) {
    return new ProducerRecord<>(output, source.key(), source.value() == null ? null : source.value().toUpperCase(Locale.ROOT));
}
void convert(String input, String output, String group, String instance) throws Exception {
    try (var writer = producer(Map.of("transactional.id", instance));
         var reader = consumer(group, Map.of("isolation.level", "read_committed", "enable.auto.commit", "false"))) {
        writer.initTransactions();
        reader.subscribe(List.of(input));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(300));
            Deque<ProducerRecord<String, String>> unsent = new ArrayDeque<>();
            for (var each : batch) unsent.add(resultOf(output, each));
            while (!unsent.isEmpty()) {
                writer.beginTransaction();
                try {
                    while (!unsent.isEmpty()) {
                        writer.send(unsent.peek()).get();
                        unsent.remove();
                    }
                    writer.sendOffsetsToTransaction(batch.nextOffsets(), reader.groupMetadata());
                    writer.commitTransaction();
                } catch (ExecutionException refused) {
                    writer.abortTransaction();
                    Thread.sleep(50);
                }
            }
        }
    }
}
