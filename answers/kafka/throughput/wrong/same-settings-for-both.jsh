// caught by: latency-is-low
// Uses the settings for throughput for single records too.
Map<String, Object> forThroughput() {
    return Map.of("batch.size", 262144, "linger.ms", 20);
}

Map<String, Object> forLatency() {
    return Map.of("batch.size", 262144, "linger.ms", 20);
}
