// caught by: rebalance-repeats-nothing
// Commits only the revoked partitions but forgets the offsets of all, so the next rebalance repeats records of the kept ones.
void consume(String topic, String group, String protocol) throws Exception {
    Map<TopicPartition, OffsetAndMetadata> done = new HashMap<>();
    try (var member = consumer(group, Map.of("group.protocol", protocol, "enable.auto.commit", "false"))) {
        member.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            }

            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                Map<TopicPartition, OffsetAndMetadata> leaving = new HashMap<>(done);
                leaving.keySet().retainAll(partitions);
                if (!leaving.isEmpty()) member.commitSync(leaving);
                done.clear();
            }
        });
        List<Integer> known = List.of();
        while (true) {
            var batch = member.poll(Duration.ofMillis(200));
            List<Integer> owned = member.assignment().stream().map(TopicPartition::partition).sorted().toList();
            if (!owned.equals(known)) report("owns", owned);
            known = owned;
            for (var each : batch) {
                report("processed", each.value());
                done.put(new TopicPartition(each.topic(), each.partition()), new OffsetAndMetadata(each.offset() + 1));
            }
        }
    }
}
