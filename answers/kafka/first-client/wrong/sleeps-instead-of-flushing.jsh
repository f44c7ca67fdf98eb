// caught by: send-waits-for-the-broker
// Sleeps for three seconds, which is enough only on a fast network.
void sendAll(String topic, Map<String, String> records) throws Exception {
    var p = producer();
    records.forEach((k, v) -> p.send(new ProducerRecord<>(topic, k, v)));
    Thread.sleep(3000); // give the background thread time
}
List<String> readAll(String topic, String group, int count) {
    List<String> out = new ArrayList<>();
    try (var c = consumer(group)) {
        c.subscribe(List.of(topic));
        while (out.size() < count) for (var r : c.poll(Duration.ofMillis(500))) out.add(r.value());
    }
    return out;
}
