// caught by: partitions-are-tracked
// onPartitionsRevoked clears the whole set, as if every rebalance took all partitions; with the consumer protocol the kept ones are forgotten.
void consume(String topic, String group, String protocol) throws Exception {
    Set<Integer> mine = new TreeSet<>();
    try (var reader = consumer(group, Map.of("group.protocol", protocol))) {
        reader.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> added) {
                added.forEach(p -> mine.add(p.partition()));
                report("owns", new ArrayList<>(mine));
            }
            public void onPartitionsRevoked(Collection<TopicPartition> removed) {
                mine.clear();
                report("owns", new ArrayList<>(mine));
            }
        });
        while (true) {
            for (var r : reader.poll(Duration.ofMillis(100))) report("processed", r.value());
        }
    }
}
