// Producer settings for many small records that are sent as fast as possible.
Map<String, Object> forThroughput() {
    // TODO: put more records into each request.
    return Map.of();
}

// Producer settings for one record at a time.
Map<String, Object> forLatency() {
    // TODO: do not wait for records that will not come.
    return Map.of();
}
