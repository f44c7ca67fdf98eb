// caught by: settings-are-allowed
// Gains speed by giving up acknowledgements.
Map<String, Object> forThroughput() {
    return Map.of("batch.size", 262144, "linger.ms", 20, "acks", "0");
}

Map<String, Object> forLatency() {
    return Map.of("linger.ms", 0);
}
