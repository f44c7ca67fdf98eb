// caught by: no-record-is-lost
// Discards all waiting records in a rebalance, including those of the
// partitions that it keeps.
void consume(String topic, String group, String instance,
        BooleanSupplier running) throws Exception {
    var queue = new ArrayDeque<ConsumerRecord<String, String>>();
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false",
            "max.poll.interval.ms", 5000, "group.protocol", "consumer",
            "group.instance.id", instance))) {
        reader.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> all) {}

            public void onPartitionsRevoked(Collection<TopicPartition> moved) {
                queue.clear();
            }
        });
        while (running.getAsBoolean()) {
            reader.poll(Duration.ofMillis(100)).forEach(queue::add);
            var next = queue.poll();
            if (next == null) continue;
            report("processed", next.value());
            var partition = new TopicPartition(topic, next.partition());
            var offset = new OffsetAndMetadata(next.offset() + 1);
            reader.commitSync(Map.of(partition, offset));
        }
    }
}
