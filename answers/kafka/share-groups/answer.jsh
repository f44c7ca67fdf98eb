KafkaShareConsumer<String, String> shareConsumer(String group, Map<String, ?> more) {
    var settings = new HashMap<String, Object>(more);
    settings.put("bootstrap.servers", bootstrapServers());
    settings.put("group.id", group);
    return new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
}

void work(String topic, String group, java.util.function.Consumer<String> handler) throws Exception {
    try (var member = shareConsumer(group, Map.of("share.acknowledgement.mode", "explicit"))) {
        member.subscribe(List.of(topic));
        while (true) {
            // Each poll also sends the acknowledgements of the previous batch.
            for (var task : member.poll(Duration.ofMillis(500))) {
                try {
                    handler.accept(task.value());
                    member.acknowledge(task, AcknowledgeType.ACCEPT);
                } catch (IllegalArgumentException permanent) {
                    member.acknowledge(task, AcknowledgeType.REJECT);
                } catch (UncheckedIOException temporary) {
                    // The broker counts the deliveries, and gives up after the fifth.
                    member.acknowledge(task, AcknowledgeType.RELEASE);
                }
            }
        }
    }
}
