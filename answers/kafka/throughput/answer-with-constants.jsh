// Uses ProducerConfig's names, values as text, and compression.
Map<String, Object> forThroughput() {
    return Map.of(ProducerConfig.BATCH_SIZE_CONFIG, "800000", ProducerConfig.LINGER_MS_CONFIG, "10",
            ProducerConfig.COMPRESSION_TYPE_CONFIG, "lz4", ProducerConfig.ACKS_CONFIG, "all");
}

Map<String, Object> forLatency() {
    return Map.of(ProducerConfig.LINGER_MS_CONFIG, "0", ProducerConfig.BATCH_SIZE_CONFIG, "1024");
}
