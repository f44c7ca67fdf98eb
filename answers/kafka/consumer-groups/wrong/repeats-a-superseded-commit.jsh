// caught by: rebalance-repeats-nothing
// Keeps a commit that a rebalance refused, and sends it again later, even after a newer commit has succeeded.
void consume(String topic, String group, String protocol) throws Exception {
    Map<String, Object> settings = new HashMap<>(Map.of("group.protocol", protocol, "enable.auto.commit", "false"));
    if (protocol.equals("classic")) settings.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
    var reader = consumer(group, settings);
    Set<Integer> owned = new TreeSet<>();
    Map<TopicPartition, OffsetAndMetadata> refused = new HashMap<>();
    Runnable sendRefused = () -> {
        refused.keySet().removeIf(each -> !owned.contains(each.partition()));
        if (refused.isEmpty()) return;
        try {
            reader.commitSync(refused);
            refused.clear();
        } catch (org.apache.kafka.common.errors.RebalanceInProgressException stillGoingOn) {
            // They stay for the next attempt.
        }
    };
    reader.subscribe(List.of(topic), new ConsumerRebalanceListener() {
        public void onPartitionsAssigned(Collection<TopicPartition> added) {
            added.forEach(each -> owned.add(each.partition()));
            report("owns", List.copyOf(owned));
        }
        public void onPartitionsRevoked(Collection<TopicPartition> gone) {
            sendRefused.run();
            onPartitionsLost(gone);
        }
        public void onPartitionsLost(Collection<TopicPartition> gone) {
            gone.forEach(each -> owned.remove(each.partition()));
            refused.keySet().removeAll(gone);
            report("owns", List.copyOf(owned));
        }
    });
    while (true) {
        var batch = reader.poll(Duration.ofMillis(200));
        sendRefused.run();
        for (var each : batch) report("processed", each.value());
        if (batch.isEmpty()) continue;
        try {
            reader.commitSync(batch.nextOffsets());
        } catch (org.apache.kafka.common.errors.RebalanceInProgressException rebalancing) {
            refused.putAll(batch.nextOffsets());
        }
    }
}
