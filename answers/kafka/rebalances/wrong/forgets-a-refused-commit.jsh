// caught by: restart-moves-nothing
// Returns without repeating a commit that a rebalance has refused.
import org.apache.kafka.common.errors.RebalanceInProgressException;

void consume(String topic, String group, String instance,
        BooleanSupplier running) throws Exception {
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false",
            "max.poll.interval.ms", 5000, "max.poll.records", 1,
            "group.instance.id", instance, "heartbeat.interval.ms", 500,
            "partition.assignment.strategy",
            CooperativeStickyAssignor.class.getName()))) {
        reader.subscribe(List.of(topic));
        while (running.getAsBoolean()) {
            var batch = reader.poll(Duration.ofMillis(200));
            for (var each : batch) report("processed", each.value());
            try {
                if (!batch.isEmpty()) reader.commitSync();
            } catch (RebalanceInProgressException e) {
                // The commit of the next batch will include these records.
            }
        }
    }
}
