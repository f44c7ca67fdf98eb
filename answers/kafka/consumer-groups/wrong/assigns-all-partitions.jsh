// caught by: consumer-joins-the-group
// assign joins no group, so every instance reads everything.
void consume(String topic, String group, String protocol) throws Exception {
    try (var reader = consumer(group, Map.of("group.protocol", protocol))) {
        var numbers = reader.partitionsFor(topic).stream().map(PartitionInfo::partition).toList();
        reader.assign(numbers.stream().map(number -> new TopicPartition(topic, number)).toList());
        report("owns", numbers);
        while (true) {
            reader.poll(Duration.ofMillis(500)).forEach(each -> report("processed", each.value()));
        }
    }
}
