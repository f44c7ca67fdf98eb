// caught by: failed-tasks-are-handled
// It pauses after each failure. If many tasks fail, the locks of its batch expire.
import java.io.UncheckedIOException;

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
            var batch = member.poll(Duration.ofMillis(300));
            for (var task : batch) {
                AcknowledgeType outcome = AcknowledgeType.ACCEPT;
                try {
                    handler.accept(task.value());
                } catch (IllegalArgumentException invalid) {
                    outcome = AcknowledgeType.REJECT;
                } catch (UncheckedIOException temporary) {
                    // A released task comes back at once, so wait a little first.
                    Thread.sleep(300);
                    outcome = AcknowledgeType.RELEASE;
                }
                member.acknowledge(task, outcome);
            }
            if (!batch.isEmpty()) member.commitSync();
        }
    }
}
