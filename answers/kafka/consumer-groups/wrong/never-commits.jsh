// caught by: rebalance-repeats-nothing
// Turns automatic commits off, and does not commit either.
void consume(String topic, String group, String protocol) throws Exception {
    try (var reader = consumer(group, Map.of("group.protocol", protocol, "enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                report("owns", reader.assignment().stream().map(TopicPartition::partition).toList());
            }

            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            }
        });
        while (true) {
            for (var each : reader.poll(Duration.ofMillis(500))) {
                report("processed", each.value());
            }
        }
    }
}
