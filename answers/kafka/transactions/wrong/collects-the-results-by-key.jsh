// caught by: each-result-appears-once
// It collects a batch's results in a map, so records with the same key get one result.
void convert(String input, String output, String group, String instance)
        throws Exception {
    var settings = Map.of(
            "enable.auto.commit", "false",
            "isolation.level", "read_committed");
    try (var writer = producer(Map.of("transactional.id", instance));
            var reader = consumer(group, settings)) {
        writer.initTransactions();
        reader.subscribe(List.of(input));

        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            if (batch.isEmpty()) continue;

            writer.beginTransaction();
            Map<String, String> results = new HashMap<>();
            for (var each : batch) results.put(each.key(), each.value().toUpperCase(Locale.ROOT));
            results.forEach((key, result) -> writer.send(new ProducerRecord<>(output, key, result)));
            writer.sendOffsetsToTransaction(
                    batch.nextOffsets(), reader.groupMetadata());
            writer.commitTransaction();
        }
    }
}
