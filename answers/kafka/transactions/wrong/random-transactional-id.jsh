// caught by: each-result-appears-once
// The transactional.id gets a random suffix, so a replacement does not abort its predecessor's transaction and must wait for the timeout.
void convert(String input, String output, String group, String instance) throws Exception {
    try (var out = producer(Map.of("transactional.id", instance + "-" + UUID.randomUUID()));
         var in = consumer(group, Map.of("isolation.level", "read_committed", "enable.auto.commit", "false"))) {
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
