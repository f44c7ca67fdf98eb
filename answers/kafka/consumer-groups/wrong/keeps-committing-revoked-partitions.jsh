// caught by: rebalance-repeats-nothing
// The map of offsets is never cleared on revocation, so a member keeps committing old offsets of partitions that it has lost, and a later owner repeats records.
void consume(String topic, String group, String protocol) throws Exception {
    Map<TopicPartition, OffsetAndMetadata> current = new HashMap<>();
    Set<Integer> mine = new TreeSet<>();
    try (var reader = consumer(group, Map.of("group.protocol", protocol, "enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> added) {
                added.forEach(p -> mine.add(p.partition()));
                report("owns", new ArrayList<>(mine));
            }
            public void onPartitionsRevoked(Collection<TopicPartition> removed) {
                reader.commitSync(current);
                removed.forEach(p -> mine.remove(p.partition()));
                report("owns", new ArrayList<>(mine));
            }
        });
        while (true) {
            for (var r : reader.poll(Duration.ofMillis(100))) {
                report("processed", r.value());
                current.put(new TopicPartition(r.topic(), r.partition()), new OffsetAndMetadata(r.offset() + 1));
            }
            reader.commitAsync(new HashMap<>(current), null);
        }
    }
}
