// caught by: failed-tasks-are-handled
// Counts failures by value, so two equal tasks share five attempts.
KafkaShareConsumer<String, String> shareConsumer(String group, Map<String, ?> more) {
    var settings = new HashMap<String, Object>(more);
    settings.put("bootstrap.servers", bootstrapServers());
    settings.put("group.id", group);
    return new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
}

void work(String topic, String group, java.util.function.Consumer<String> handler) throws Exception {
    try (var member = shareConsumer(group, Map.of("share.acknowledgement.mode", "explicit"))) {
        member.subscribe(List.of(topic));
        var failures = new HashMap<String, Integer>();
        while (true) {
            for (var task : member.poll(Duration.ofMillis(200))) {
                try {
                    handler.accept(task.value());
                    member.acknowledge(task, AcknowledgeType.ACCEPT);
                } catch (IllegalArgumentException e) {
                    member.acknowledge(task, AcknowledgeType.REJECT);
                } catch (UncheckedIOException e) {
                    Thread.sleep(50);
                    int count = failures.merge(task.value(), 1, Integer::sum);
                    member.acknowledge(task, count < 5 ? AcknowledgeType.RELEASE : AcknowledgeType.REJECT);
                }
            }
            member.commitSync();
        }
    }
}
