// caught by: partitions-are-tracked
// Replaces its set of partitions in onPartitionsAssigned, which gets only the
// new ones.
// Published: https://github.com/spring-projects/spring-kafka/pull/1448
void consume(String topic, String group, String protocol) throws Exception {
    Set<Integer> owned = new TreeSet<>();
    try (var reader = consumer(group, Map.of("group.protocol", protocol))) {
        reader.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                owned.clear();
                partitions.forEach(each -> owned.add(each.partition()));
                report("owns", owned);
            }

            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                partitions.forEach(each -> owned.remove(each.partition()));
                report("owns", owned);
            }
        });
        while (true) {
            for (var each : reader.poll(Duration.ofMillis(500))) {
                report("processed", each.value());
            }
        }
    }
}
