// caught by: zombie-stops
// needs fault: ClientsDelayed
// The zombie creates a new producer, which fences its replacement.
void convertOnce(String input, String output, String group, String instance) throws Exception {
    try (var writer = producer(Map.of("transactional.id", instance));
            var reader = consumer(group, Map.of("enable.auto.commit", "false", "isolation.level", "read_committed"))) {
        writer.initTransactions();
        reader.subscribe(List.of(input));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            if (batch.isEmpty()) continue;
            writer.beginTransaction();
            for (var each : batch) {
                writer.send(new ProducerRecord<>(output, each.key(), each.value().toUpperCase(Locale.ROOT)));
            }
            writer.sendOffsetsToTransaction(batch.nextOffsets(), reader.groupMetadata());
            writer.commitTransaction();
        }
    }
}

void convert(String input, String output, String group, String instance) throws Exception {
    while (true) {
        try {
            convertOnce(input, output, group, instance);
        } catch (KafkaException e) {
            Thread.sleep(500);
        }
    }
}
