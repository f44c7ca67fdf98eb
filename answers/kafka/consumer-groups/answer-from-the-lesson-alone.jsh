void consume(String topic, String group, String protocol) throws Exception {
    var settings = Map.of("group.protocol", protocol, "auto.offset.reset", "earliest", "enable.auto.commit", "true");
    Set<Integer> mine = new TreeSet<>();
    try (var member = consumer(group, settings)) {
        member.subscribe(List.of(topic), new ConsumerRebalanceListener() {
            public void onPartitionsAssigned(Collection<TopicPartition> added) {
                for (var p : added) mine.add(p.partition());
                report("owns", new ArrayList<>(mine));
            }
            public void onPartitionsRevoked(Collection<TopicPartition> removed) {
                for (var p : removed) mine.remove(p.partition());
                report("owns", new ArrayList<>(mine));
            }
        });
        while (true) {
            for (var each : member.poll(Duration.ofMillis(200))) {
                report("processed", each.value());
            }
        }
    }
}
