// caught by: extended
// After an exception, atLeastOnce seeks back only in the failed record's partition and abandons the batch
// (Micronaut Kafka issue 629). The batch's records of other partitions are lost.
void atLeastOnce(String topic, String group) throws Exception {
    try (var c = consumer(group, Map.of("enable.auto.commit", "false"))) {
        c.subscribe(List.of(topic));
        while (true) {
            var batch = c.poll(Duration.ofMillis(200));
            for (var r : batch)
                try { report("processed", r.value()); }
                catch (RuntimeException e) { c.seek(new TopicPartition(topic, r.partition()), r.offset()); break; }
            if (!batch.isEmpty()) c.commitSync();
        }
    }
}
void atMostOnce(String topic, String group) throws Exception {
    try (var c = consumer(group, Map.of("enable.auto.commit", "false"))) {
        c.subscribe(List.of(topic));
        while (true) {
            var batch = c.poll(Duration.ofMillis(200));
            if (!batch.isEmpty()) c.commitSync();
            for (var r : batch) report("processed", r.value());
        }
    }
}
