// caught by: settings-are-allowed
// Changes a setting that the lesson does not list.
Map<String, Object> forThroughput() {
    return Map.of("batch.size", 262144, "linger.ms", 20);
}

Map<String, Object> forLatency() {
    return Map.of("linger.ms", 0, "enable.idempotence", false);
}
