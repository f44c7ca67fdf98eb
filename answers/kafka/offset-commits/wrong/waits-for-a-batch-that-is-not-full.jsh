// caught by: next-offset-is-committed
// It puts off its commit after a full batch, and no batch may follow.
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

OffsetAndMetadata offsetAfter(ConsumerRecord<String, String> each) {
    return new OffsetAndMetadata(each.offset() + 1, each.leaderEpoch(), "");
}

void atLeastOnce(String topic, String group) throws Exception {
    int fullBatch = 250;
    Map<TopicPartition, OffsetAndMetadata> finished = new HashMap<>();
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false", "max.poll.records", "" + fullBatch))) {
        reader.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                finished.keySet().removeAll(partitions);
            }
        });
        while (true) {
            ConsumerRecords<String, String> batch = reader.poll(Duration.ofMillis(300));
            if (batch.isEmpty()) continue;
            for (ConsumerRecord<String, String> each : batch) {
                report("processed", each.value());
                finished.put(new TopicPartition(each.topic(), each.partition()), offsetAfter(each));
            }
            // After a full batch more is waiting, so save the request until we have caught up.
            if (batch.count() < fullBatch && !finished.isEmpty()) {
                reader.commitSync(new HashMap<>(finished));
                finished.clear();
            }
        }
    }
}

void atMostOnce(String topic, String group) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            ConsumerRecords<String, String> batch = reader.poll(Duration.ofMillis(300));
            for (TopicPartition partition : batch.partitions()) {
                List<ConsumerRecord<String, String>> slice = batch.records(partition);
                if (slice.isEmpty()) continue;
                reader.commitSync(Map.of(partition, offsetAfter(slice.get(slice.size() - 1))));
                for (ConsumerRecord<String, String> each : slice) report("processed", each.value());
            }
        }
    }
}
