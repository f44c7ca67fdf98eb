// caught by: rebalance-repeats-nothing
// Commits the record's offset instead of the next one, so a new owner repeats that record.
void consume(String topic, String group, String protocol) {
    var c = consumer(group, Map.of("group.protocol", protocol, "enable.auto.commit", "false"));
    Set<Integer> mine = new TreeSet<>();
    c.subscribe(List.of(topic), new ConsumerRebalanceListener() {
        public void onPartitionsAssigned(Collection<TopicPartition> ps) { ps.forEach(p -> mine.add(p.partition())); report("owns", mine); }
        public void onPartitionsRevoked(Collection<TopicPartition> ps) { ps.forEach(p -> mine.remove(p.partition())); report("owns", mine); }
    });
    while (true) {
        for (var r : c.poll(Duration.ofMillis(200))) {
            report("processed", r.value());
            c.commitSync(Map.of(new TopicPartition(topic, r.partition()), new OffsetAndMetadata(r.offset())));
        }
    }
}
