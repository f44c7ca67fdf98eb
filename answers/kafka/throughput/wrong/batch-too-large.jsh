// caught by: settings-are-allowed
// Asks for batches that are larger than a broker accepts.
Map<String, Object> forThroughput() {
    return Map.of("batch.size", 8000000);
}

Map<String, Object> forLatency() {
    return Map.of("linger.ms", 0);
}
