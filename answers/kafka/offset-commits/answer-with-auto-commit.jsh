// Automatic commits are at-least-once if each batch is finished before the next poll. The second method joins no group.
void atLeastOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("group.instance.id", "shop-1"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            for (var each : batch) {
                report("processed", each.value());
            }
        }
    }
}

void atMostOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false", "max.poll.records", "1"))) {
        reader.assign(reader.partitionsFor(topic).stream()
                .map(each -> new TopicPartition(topic, each.partition()))
                .toList());
        while (true) {
            var batch = reader.poll(Duration.ofMillis(500));
            if (!batch.isEmpty()) {
                reader.commitSync(batch.nextOffsets());
                batch.forEach(each -> report("processed", each.value()));
            }
        }
    }
}
