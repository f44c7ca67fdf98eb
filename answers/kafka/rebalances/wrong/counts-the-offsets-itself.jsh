// caught by: restart-moves-nothing
// It adds a batch's size to its first offset, which is too low if the offsets have a gap.
import org.apache.kafka.common.errors.UnreleasedInstanceIdException;

// With a listener, partitions are given up only inside poll.
class Quiet implements ConsumerRebalanceListener {
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}
}

Map<String, String> memberSettings(String instance) {
    return Map.of("group.protocol", "consumer", "group.instance.id", instance, "enable.auto.commit", "false",
            "max.poll.interval.ms", "5000", "max.poll.records", "2");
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

void oneRound(KafkaConsumer<String, String> reader) throws Exception {
    var batch = reader.poll(Duration.ofMillis(200));
    Map<TopicPartition, OffsetAndMetadata> next = new HashMap<>();
    for (var partition : batch.partitions()) {
        var records = batch.records(partition);
        for (var each : records) report("processed", each.value());
        next.put(partition, new OffsetAndMetadata(records.get(0).offset() + records.size()));
    }
    commitFirmly(reader, next);
}

void consume(String topic, String group, String instance, BooleanSupplier running) throws Exception {
    while (running.getAsBoolean()) {
        try (var reader = consumer(group, memberSettings(instance))) {
            reader.subscribe(List.of(topic), new Quiet());
            while (running.getAsBoolean()) oneRound(reader);
        } catch (UnreleasedInstanceIdException taken) {
            // A killed predecessor still holds the id.
            Thread.sleep(500);
        }
    }
}
