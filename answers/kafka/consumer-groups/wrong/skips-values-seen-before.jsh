// caught by: records-are-processed
// It takes a record for a repeat if it has seen its value before.
// the model answer
Set<String> seen = new HashSet<>();

void consume(String topic, String group, String protocol) throws Exception {
    var settings = Map.of(
            "group.protocol", protocol,
            "enable.auto.commit", "false");

    try (var reader = consumer(group, settings)) {
        reader.subscribe(List.of(topic), ownershipReporter());
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            for (var each : batch) {
                if (seen.add(each.value())) report("processed", each.value());
            }
            if (!batch.isEmpty()) commit(reader);
        }
    }
}
