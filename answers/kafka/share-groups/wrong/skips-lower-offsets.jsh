// caught by: crash-loses-no-task
// Takes the older task of a killed worker for a duplicate.
KafkaShareConsumer<String, String> shareConsumer(String group, Map<String, ?> more) {
    var settings = new HashMap<String, Object>(more);
    settings.put("bootstrap.servers", bootstrapServers());
    settings.put("group.id", group);
    return new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
}
void work(String topic, String group, java.util.function.Consumer<String> handler) throws Exception {
    try (var member = shareConsumer(group, Map.of("share.acknowledgement.mode", "explicit"))) {
        member.subscribe(List.of(topic));
        long finishedUpTo = -1;
        while (true) {
            for (var task : member.poll(Duration.ofMillis(300))) {
                boolean done = task.offset() <= finishedUpTo;
                for (int attempt = 1; attempt <= 5 && !done; attempt++) {
                    try {
                        handler.accept(task.value());
                        done = true;
                    } catch (IllegalArgumentException e) {
                        break;
                    } catch (UncheckedIOException e) {
                        Thread.sleep(100);
                    }
                }
                member.acknowledge(task, done ? AcknowledgeType.ACCEPT : AcknowledgeType.REJECT);
                finishedUpTo = Math.max(finishedUpTo, task.offset());
            }
            member.commitSync();
        }
    }
}
