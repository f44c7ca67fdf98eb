// caught by: restart-moves-nothing
// Commits the whole poll after WakeupException, including records that it has
// not processed.
// Published: https://github.com/micronaut-projects/micronaut-kafka/issues/607
void consume(String topic, String group, String instance, BooleanSupplier running) throws Exception {
    var settings = Map.of("enable.auto.commit", "false", "max.poll.interval.ms", "5000", "max.poll.records", "2",
            "group.protocol", "consumer", "group.instance.id", instance);
    try (var reader = consumer(group, settings)) {
        Thread stopper = new Thread(() -> {
            while (running.getAsBoolean()) java.util.concurrent.locks.LockSupport.parkNanos(20_000_000);
            reader.wakeup();
        });
        stopper.setDaemon(true);
        stopper.start();
        reader.subscribe(List.of(topic));
        try {
            while (true) {
                for (var each : reader.poll(Duration.ofMillis(200))) {
                    report("processed", each.value());
                    reader.commitSync(Map.of(new TopicPartition(topic, each.partition()), new OffsetAndMetadata(each.offset() + 1)));
                }
            }
        } catch (org.apache.kafka.common.errors.WakeupException stopped) {
            reader.commitSync();
        }
    }
}
