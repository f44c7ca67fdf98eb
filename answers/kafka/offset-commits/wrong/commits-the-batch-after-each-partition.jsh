// caught by: at-least-once-loses-nothing
// commitSync() after one partition's records also commits those of the other partition.
// the model answer
void atLeastOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            for (var partition : batch.partitions()) {
                for (var each : batch.records(partition)) report("processed", each.value());
                reader.commitSync();
            }
        }
    }
}
