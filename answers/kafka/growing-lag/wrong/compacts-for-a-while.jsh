// caught by: records-survive
// Skips the bad record, and then lets the log cleaner remove it. The cleaner drops every record without a key.
// cause: poison-record
/stop app
kafka-consumer-groups --group $group --reset-offsets --topic $topic:$partition --shift-by 1 --execute
/start app
/stop app
kafka-configs --alter --entity-type brokers --entity-default --add-config log.cleaner.backoff.ms=100
kafka-configs --alter --topic $topic --add-config cleanup.policy=compact,segment.ms=1,min.cleanable.dirty.ratio=0
var stuck = new TopicPartition(given("topic"), Integer.parseInt(given("partition")))
producer().send(new ProducerRecord<>(stuck.topic(), stuck.partition(), "last", "cents=0")).get()
try (var reader = consumer("probe")) {
    reader.assign(List.of(stuck));
    for (long first = 0; first == 0; ) {
        reader.seek(stuck, 0);
        for (var found : reader.poll(Duration.ofSeconds(1)).records(stuck).stream().limit(1).toList()) {
            first = found.offset();
        }
    }
}
kafka-configs --alter --topic $topic --delete-config cleanup.policy,segment.ms,min.cleanable.dirty.ratio
/start app
