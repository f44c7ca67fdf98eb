// caught by: throughput-is-high
// Waits longer, but the batches stay small.
Map<String, Object> forThroughput() {
    return Map.of("linger.ms", 50);
}

Map<String, Object> forLatency() {
    return Map.of("linger.ms", 0);
}
