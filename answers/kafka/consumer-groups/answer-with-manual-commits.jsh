// A static member that commits when partitions are revoked, and reports its assignment after every poll.
void consume(String topic, String group, String protocol) {
    Map<String, Object> settings = new HashMap<>();
    settings.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, protocol);
    settings.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    settings.put(ConsumerConfig.GROUP_INSTANCE_ID_CONFIG, UUID.randomUUID().toString());
    if (protocol.equals("classic")) {
        settings.put(ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG, CooperativeStickyAssignor.class.getName());
        settings.put(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, 1000);
    }
    var reader = consumer(group, settings);
    reader.subscribe(List.of(topic), new ConsumerRebalanceListener() {
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            reader.commitSync();
        }

        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
    });
    while (true) {
        reader.poll(Duration.ofMillis(100)).forEach(each -> report("processed", each.value()));
        report("owns", reader.assignment());
    }
}
