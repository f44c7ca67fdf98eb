// caught by: extended
// Never resets the record that it is retrying, so it skips the next record that fails.
// the model answer
void atLeastOnce(String topic, String group) throws Exception {
    String retrying = null;
    try (var reader = consumer(group, Map.of("enable.auto.commit", "false"))) {
        reader.subscribe(List.of(topic));
        while (true) {
            for (var each : reader.poll(Duration.ofMillis(500))) {
                do {
                    try {
                        report("processed", each.value());
                        break;
                    } catch (RuntimeException e) {
                        if (retrying == null) retrying = each.value();
                    }
                } while (retrying.equals(each.value()));
            }
            reader.commitSync();
        }
    }
}
