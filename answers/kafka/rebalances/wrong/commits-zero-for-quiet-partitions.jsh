// caught by: restart-moves-nothing
// When it stops, it commits 0 for a partition that had no record since its start.
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnreleasedInstanceIdException;

// A commit can be refused while the member's epoch changes, so it is tried again.
boolean tryCommit(KafkaConsumer<String, String> reader, Map<TopicPartition, Long> next, int attempts) {
    if (next.isEmpty()) return true;
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    next.forEach((partition, offset) -> offsets.put(partition, new OffsetAndMetadata(offset)));
    for (int attempt = 1; attempt <= attempts; attempt++) {
        try {
            reader.commitSync(offsets);
            return true;
        } catch (CommitFailedException refused) {
            if (attempt < attempts) java.util.concurrent.locks.LockSupport.parkNanos(300_000_000L);
        }
    }
    return false;
}

void runMember(String topic, String group, String instance, BooleanSupplier running) {
    var settings = Map.of("group.protocol", "consumer", "group.instance.id", instance,
            "enable.auto.commit", "false", "max.poll.interval.ms", "5000", "max.poll.records", "1");
    // The next offset of each owned partition in which this consumer has processed a record.
    Map<TopicPartition, Long> next = new HashMap<>();
    try (KafkaConsumer<String, String> reader = consumer(group, settings)) {
        reader.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                Map<TopicPartition, Long> leaving = new HashMap<>(next);
                leaving.keySet().retainAll(partitions);
                next.keySet().removeAll(partitions);
                tryCommit(reader, leaving, 2);
            }

            public void onPartitionsLost(Collection<TopicPartition> partitions) {
                next.keySet().removeAll(partitions);
            }
        });
        boolean unsaved = false;
        long savedAt = System.nanoTime();
        while (running.getAsBoolean()) {
            for (ConsumerRecord<String, String> each : reader.poll(Duration.ofMillis(200))) {
                report("processed", each.value());
                next.put(new TopicPartition(each.topic(), each.partition()), each.offset() + 1);
                unsaved = true;
            }
            if (unsaved && System.nanoTime() - savedAt > 500_000_000L) {
                unsaved = !tryCommit(reader, next, 1);
                savedAt = System.nanoTime();
            }
        }
        Map<TopicPartition, Long> last = new HashMap<>();
        for (TopicPartition partition : reader.assignment()) last.put(partition, next.getOrDefault(partition, 0L));
        if (tryCommit(reader, last, 4)) next.clear();
    }
}

void consume(String topic, String group, String instance, BooleanSupplier running) throws Exception {
    while (running.getAsBoolean()) {
        try {
            runMember(topic, group, instance, running);
            return;
        } catch (UnreleasedInstanceIdException stillTaken) {
            Thread.sleep(500);
        }
    }
}
