// caught by: each-result-appears-once
// enable.auto.commit keeps its default, so when a refused result ends the method, close() commits the input of the failed transaction.
void convert(String input, String output, String group, String instance) throws Exception {
    try (var out = producer(Map.of("transactional.id", instance));
         var in = consumer(group, Map.of("isolation.level", "read_committed"))) {
        out.initTransactions();
        in.subscribe(List.of(input));
        while (true) {
            var batch = in.poll(Duration.ofMillis(200));
            if (batch.isEmpty()) continue;
            out.beginTransaction();
            for (var r : batch) out.send(new ProducerRecord<>(output, r.key(), r.value().toUpperCase()));
            out.sendOffsetsToTransaction(batch.nextOffsets(), in.groupMetadata());
            out.commitTransaction();
        }
    }
}
