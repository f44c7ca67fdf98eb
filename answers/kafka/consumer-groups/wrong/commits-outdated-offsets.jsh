// caught by: rebalance-repeats-nothing
// Keeps the offsets of partitions that it gave away, and commits them at the next rebalance.
void consume(String topic, String group, String protocol) throws Exception {
    Set<Integer> owned = new TreeSet<>();
    try (KafkaConsumer<String, String> reader = consumer(group, Map.of("group.protocol", protocol, "enable.auto.commit", "false"))) {
        Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>();
        reader.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                partitions.forEach(p -> owned.add(p.partition()));
                report("owns", new ArrayList<>(owned));
            }
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                reader.commitSync(new HashMap<>(done));
                onPartitionsLost(partitions);
            }
            public void onPartitionsLost(Collection<TopicPartition> partitions) {
                partitions.forEach(p -> owned.remove(p.partition()));
                report("owns", new ArrayList<>(owned));
            }
        });
        while (true) {
            for (ConsumerRecord<String, String> each : reader.poll(Duration.ofMillis(200))) {
                report("processed", each.value());
                done.put(new TopicPartition(topic, each.partition()), new OffsetAndMetadata(each.offset() + 1));
            }
        }
    }
}
