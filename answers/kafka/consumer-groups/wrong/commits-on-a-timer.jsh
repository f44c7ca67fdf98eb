// caught by: rebalance-repeats-nothing
// Commits every two seconds, but not before it gives up a partition.
void consume(String topic, String group, String protocol) {
    var c = consumer(group, Map.of("group.protocol", protocol, "enable.auto.commit", "false"));
    Set<Integer> mine = new TreeSet<>();
    c.subscribe(List.of(topic), new ConsumerRebalanceListener() {
        public void onPartitionsAssigned(Collection<TopicPartition> ps) { ps.forEach(p -> mine.add(p.partition())); report("owns", mine); }
        public void onPartitionsRevoked(Collection<TopicPartition> ps) { ps.forEach(p -> mine.remove(p.partition())); report("owns", mine); }
    });
    long last = System.currentTimeMillis();
    while (true) {
        for (var r : c.poll(Duration.ofMillis(200))) report("processed", r.value());
        if (System.currentTimeMillis() - last > 2000) {
            c.commitAsync();
            last = System.currentTimeMillis();
        }
    }
}
