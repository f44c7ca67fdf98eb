// caught by: partitions-are-tracked
// Works with the classic protocol, where onPartitionsAssigned gets the whole assignment.
void consume(String topic, String group, String protocol) throws Exception {
    try (var reader = consumer(group, Map.of("group.protocol", protocol))) {
        reader.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                report("owns", partitions.stream().map(TopicPartition::partition).toList());
            }

            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                report("owns", List.of());
            }
        });
        while (true) {
            for (var each : reader.poll(Duration.ofMillis(500))) {
                report("processed", each.value());
            }
        }
    }
}
