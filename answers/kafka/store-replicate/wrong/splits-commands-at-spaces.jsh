// caught by: writes-reach-every-copy
// It separates the parts of a command with spaces, which a key or a value may contain.
class Replica {
    final KafkaProducer<String, String> out = producer();
    final KafkaConsumer<String, String> in =
            consumer("replica", Map.of("enable.auto.commit", "false", "auto.offset.reset", "none", "fetch.max.wait.ms", 50));
    final TopicPartition log;
    // Has "value.KEY" for each key, and "result.ID" for each write.
    Properties state = new Properties();

    Replica(String logTopic) {
        log = new TopicPartition(logTopic, 0);
        in.assign(List.of(log));
        in.seek(log, 0);
    }

    void append(String... words) throws Exception {
        long offset = out.send(new ProducerRecord<>(log.topic(), String.join(" ", words))).get().offset();
        while (in.position(log) <= offset) pollOnce();
    }

    void pollOnce() throws Exception {
        for (var each : in.poll(Duration.ofMillis(100))) apply(each.value().split(" "));
    }

    void apply(String[] words) {
        boolean sets = words[0].equals("put") || words[4].equals(state.getProperty("value." + words[2]));
        if (sets) state.setProperty("value." + words[2], words[3]);
        state.setProperty("result." + words[1], Boolean.toString(sets));
    }
}

Replica replica;

void start(String log, String snapshots) {
    replica = new Replica(log);
}

void put(String id, String key, String value) throws Exception {
    replica.append("put", id, key, value);
}

String get(String key) throws Exception {
    replica.pollOnce();
    return replica.state.getProperty("value." + key);
}

boolean compareAndSet(String id, String key, String expected, String value) throws Exception {
    replica.append("cas", id, key, value, expected);
    return Boolean.parseBoolean(replica.state.getProperty("result." + id));
}

void snapshot() {}
