// passes: extended
// No thread and no lock: every call, even a read, appends a record and then reads the log up to it.
class Replica {
    final KafkaProducer<String, String> out = producer();
    final KafkaConsumer<String, String> in =
            consumer("replica", Map.of("enable.auto.commit", "false", "auto.offset.reset", "none", "fetch.max.wait.ms", 50));
    final TopicPartition log;
    final TopicPartition snapshots;
    // Has "value.KEY" for each key, and "result.ID" for each write.
    Properties state = new Properties();

    Replica(String logTopic, String snapshotTopic) {
        snapshots = new TopicPartition(snapshotTopic, 0);
        log = new TopicPartition(logTopic, 0);
        in.assign(List.of(log));
        in.seek(log, 0);
    }

    void append(String... words) throws Exception {
        long offset = out.send(new ProducerRecord<>(log.topic(), String.join(",", words))).get().offset();
        while (in.position(log) <= offset) pollOnce();
    }

    void pollOnce() throws Exception {
        try {
            for (var each : in.poll(Duration.ofMillis(100))) apply(each.value().split(",", -1));
        } catch (OffsetOutOfRangeException e) {
            load();
        }
    }

    void apply(String[] words) {
        if (words[0].equals("read") || state.containsKey("result." + words[1])) return;
        boolean sets = words[0].equals("put") || words[4].equals(state.getProperty("value." + words[2]));
        if (sets) state.setProperty("value." + words[2], words[3]);
        state.setProperty("result." + words[1], Boolean.toString(sets));
    }

    void save() throws Exception {
        long position = in.position(log);
        var text = new StringWriter();
        state.store(text, null);
        out.send(new ProducerRecord<>(snapshots.topic(), Long.toString(position), text.toString())).get();
        admin.deleteRecords(Map.of(log, RecordsToDelete.beforeOffset(position))).all().get();
    }

    // Takes the first snapshot that reaches the start of the log. There is one, since it was saved before the deletion.
    void load() throws Exception {
        long logStart = in.beginningOffsets(List.of(log)).get(log);
        in.assign(List.of(snapshots));
        in.seek(snapshots, 0);
        while (true) {
            for (var each : in.poll(Duration.ofMillis(100))) {
                long position = Long.parseLong(each.key());
                if (position < logStart) continue;
                state = new Properties();
                state.load(new StringReader(each.value()));
                in.assign(List.of(log));
                in.seek(log, position);
                return;
            }
        }
    }
}

Replica replica;

void start(String log, String snapshots) {
    replica = new Replica(log, snapshots);
}

void put(String id, String key, String value) throws Exception {
    replica.append("put", id, key, value);
}

String get(String key) throws Exception {
    replica.append("read");
    return replica.state.getProperty("value." + key);
}

boolean compareAndSet(String id, String key, String expected, String value) throws Exception {
    replica.append("cas", id, key, value, expected);
    return Boolean.parseBoolean(replica.state.getProperty("result." + id));
}

void snapshot() throws Exception {
    replica.save();
}
