// caught by: partitions-are-tracked
// It never reports that it owns nothing, so a member that has lost its last partition still claims it.
// With a listener, partitions are given up only inside poll.
class Quiet implements ConsumerRebalanceListener {
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
}

// A commit can be refused just because the member's epoch changed while it was on its way.
void commitFirmly(KafkaConsumer<String, String> reader, Map<TopicPartition, OffsetAndMetadata> offsets) throws Exception {
    if (offsets.isEmpty()) return;
    for (int attempt = 1; ; attempt++) {
        try {
            reader.commitSync(offsets);
            return;
        } catch (CommitFailedException refused) {
            if (attempt == 3) throw refused;
            Thread.sleep(100);
        }
    }
}

void consume(String topic, String group, String protocol) throws Exception {
    var settings = Map.of("group.protocol", protocol, "enable.auto.commit", "false", "max.poll.records", "50");
    try (var reader = consumer(group, settings)) {
        reader.subscribe(List.of(topic), new Quiet());
        Set<Integer> reported = new TreeSet<>();
        while (true) {
            var batch = reader.poll(Duration.ofMillis(200));
            Set<Integer> owned = new TreeSet<>();
            for (var partition : reader.assignment()) owned.add(partition.partition());
            // The assignment is empty while a rebalance is going on, so wait for its result.
            if (!owned.isEmpty() && !owned.equals(reported)) {
                report("owns", owned);
                reported = owned;
            }
            for (var each : batch) report("processed", each.value());
            commitFirmly(reader, batch.nextOffsets());
        }
    }
}
