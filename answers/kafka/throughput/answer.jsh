// Large batches for throughput. No waiting for latency.
Map<String, Object> forThroughput() {
    return Map.of("batch.size", 524288, "linger.ms", 20);
}

Map<String, Object> forLatency() {
    return Map.of("linger.ms", 0);
}
