// caught by: rebalance-repeats-nothing
// It adds 1 to its offset for each record, which is too low if the offsets have a gap.
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

void saveProgress(KafkaConsumer<String, String> reader, Map<TopicPartition, Long> unsaved) {
    if (unsaved.isEmpty()) return;
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    unsaved.forEach((partition, next) -> offsets.put(partition, new OffsetAndMetadata(next)));
    unsaved.clear();
    try {
        reader.commitSync(offsets);
    } catch (CommitFailedException perhapsAnOldEpoch) {
        java.util.concurrent.locks.LockSupport.parkNanos(600_000_000L);
        reader.commitSync(offsets);
    }
}

void reportOwned(Collection<TopicPartition> assigned, Collection<TopicPartition> leaving) {
    TreeSet<Integer> numbers = new TreeSet<>();
    for (TopicPartition each : assigned) {
        if (!leaving.contains(each)) numbers.add(each.partition());
    }
    report("owns", numbers);
}

void consume(String topic, String group, String protocol) throws Exception {
    Map<TopicPartition, Long> unsaved = new HashMap<>();
    var settings = Map.of("group.protocol", protocol, "enable.auto.commit", "false", "max.poll.records", "20");
    try (KafkaConsumer<String, String> reader = consumer(group, settings)) {
        reader.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                Set<TopicPartition> all = new HashSet<>(reader.assignment());
                all.addAll(partitions);
                reportOwned(all, List.of());
            }

            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                saveProgress(reader, unsaved);
                reportOwned(reader.assignment(), partitions);
            }

            public void onPartitionsLost(Collection<TopicPartition> partitions) {
                unsaved.keySet().removeAll(partitions);
                reportOwned(reader.assignment(), partitions);
            }
        });
        long savedAt = System.nanoTime();
        while (true) {
            for (ConsumerRecord<String, String> each : reader.poll(Duration.ofMillis(200))) {
                report("processed", each.value());
                TopicPartition partition = new TopicPartition(each.topic(), each.partition());
                unsaved.put(partition, unsaved.getOrDefault(partition, each.offset()) + 1);
            }
            if (System.nanoTime() - savedAt > 1_000_000_000L) {
                saveProgress(reader, unsaved);
                savedAt = System.nanoTime();
            }
        }
    }
}
