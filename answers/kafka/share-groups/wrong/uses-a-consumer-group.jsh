// caught by: workers-share-a-partition
// Only one member of a consumer group reads a partition.
void work(String topic, String group, java.util.function.Consumer<String> handler) throws Exception {
    try (var member = consumer(group, Map.of())) {
        member.subscribe(List.of(topic));
        while (true) {
            var batch = member.poll(Duration.ofMillis(500));
            for (var task : batch) {
                for (int attempt = 1; attempt <= 5; attempt++) {
                    try {
                        handler.accept(task.value());
                        break;
                    } catch (IllegalArgumentException e) {
                        break;
                    } catch (UncheckedIOException e) {
                        Thread.sleep(50);
                    }
                }
            }
            member.commitSync();
        }
    }
}
