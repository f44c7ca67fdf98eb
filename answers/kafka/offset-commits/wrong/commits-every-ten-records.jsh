// caught by: at-least-once-loses-nothing
// commitSync() after every tenth record also commits the rest of the batch.
void atLeastOnce(String topic, String group) {
    var c = consumer(group, Map.of("enable.auto.commit", "false"));
    c.subscribe(List.of(topic));
    int n = 0;
    while (true) {
        for (var r : c.poll(Duration.ofMillis(300))) {
            report("processed", r.value());
            if (++n % 10 == 0) c.commitSync(); // checkpoint in long batches
        }
        c.commitSync();
    }
}
void atMostOnce(String topic, String group) {
    var c = consumer(group, Map.of("enable.auto.commit", "false"));
    c.subscribe(List.of(topic));
    while (true) {
        var batch = c.poll(Duration.ofMillis(300));
        c.commitSync();
        for (var r : batch) report("processed", r.value());
    }
}
