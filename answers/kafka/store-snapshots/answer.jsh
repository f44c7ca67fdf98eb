TopicPartition logPartition;
TopicPartition snapshotPartition;
KafkaProducer<String, String> writer;

// The lock guards the four variables below it. Only the polling thread changes them.
Object lock = new Object();
Map<String, String> values = new HashMap<>();
Map<String, Boolean> results = new HashMap<>();
long nextOffset = 0;
Throwable pollingFailure = null;

void start(String log, String snapshots) throws Exception {
    logPartition = new TopicPartition(log, 0);
    snapshotPartition = new TopicPartition(snapshots, 0);
    writer = producer(Map.of("acks", "all"));

    Thread pollingThread = new Thread(() -> {
        try {
            pollLog();
        } catch (Throwable failure) {
            // The map will never change again, so the callers must be told.
            synchronized (lock) {
                pollingFailure = failure;
                lock.notifyAll();
            }
        }
    });
    // A daemon thread does not keep the JVM from exiting.
    pollingThread.setDaemon(true);
    pollingThread.start();
}

void put(String id, String key, String value) throws Exception {
    submit(new Command("put", id, key, "", value));
}

String get(String key) throws Exception {
    // Every write that has returned, on any instance, is before the end that the broker reports now.
    awaitApplied(endOffset(logPartition));
    synchronized (lock) {
        return values.get(key);
    }
}

boolean compareAndSet(String id, String key, String expected, String value) throws Exception {
    return submit(new Command("cas", id, key, expected, value));
}

void snapshot() throws Exception {
    Snapshot state = capture();
    // One record is saved whole or not at all. Nothing is deleted until the broker has acknowledged it.
    writer.send(new ProducerRecord<>(snapshotPartition.topic(), state.encode())).get();
    admin.deleteRecords(Map.of(logPartition, RecordsToDelete.beforeOffset(state.nextOffset()))).all().get();
}

// One record of the log. A part that an operation does not need is "". No part may contain a comma.
record Command(String operation, String id, String key, String expected, String value) {
    String encode() {
        return String.join(",", operation, id, key, expected, value);
    }

    static Command decode(String text) {
        String[] parts = text.split(",", -1);
        return new Command(parts[0], parts[1], parts[2], parts[3], parts[4]);
    }
}

// The result of a command depends on the records before it, so it is known only when the command is applied.
boolean submit(Command command) throws Exception {
    long offset = writer.send(new ProducerRecord<>(logPartition.topic(), command.encode())).get().offset();
    awaitApplied(offset + 1);
    synchronized (lock) {
        return results.get(command.id());
    }
}

// Waits until this instance has applied all records before that offset.
void awaitApplied(long offset) throws Exception {
    long deadline = System.currentTimeMillis() + 60_000;
    synchronized (lock) {
        while (nextOffset < offset) {
            requirePolling();
            // While the brokers are unreachable, poll returns nothing and does not throw.
            if (System.currentTimeMillis() > deadline) throw new TimeoutException("This instance is behind the log.");
            lock.wait(1000);
        }
    }
}

// The caller must hold the lock.
void requirePolling() {
    if (pollingFailure != null) {
        throw new IllegalStateException("This instance has stopped reading the log.", pollingFailure);
    }
}

long endOffset(TopicPartition partition) throws Exception {
    return admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition).get().offset();
}

void pollLog() {
    try (var reader = openReader(logPartition)) {
        while (true) {
            try {
                applyAll(reader.poll(Duration.ofMillis(500)));
            } catch (OffsetOutOfRangeException deleted) {
                // A new instance gets here too, since it asks for offset 0.
                restore(reader);
            }
        }
    }
}

KafkaConsumer<String, String> openReader(TopicPartition partition) {
    // With "none", poll throws instead of skipping deleted records.
    // Closing a consumer waits for its last fetch, so fetches are kept short.
    var reader = consumer("store", Map.of("enable.auto.commit", "false", "auto.offset.reset", "none", "fetch.max.wait.ms", 100));
    // With assign, the instances do not share the partition: each gets every record.
    reader.assign(List.of(partition));
    reader.seek(partition, 0);
    return reader;
}

void applyAll(ConsumerRecords<String, String> records) {
    synchronized (lock) {
        for (var each : records) {
            apply(Command.decode(each.value()));
            nextOffset = each.offset() + 1;
        }
        lock.notifyAll();
    }
}

void apply(Command command) {
    // The first record with an id counts. Every instance reads the same log, so all skip the same records.
    if (!results.containsKey(command.id())) results.put(command.id(), execute(command));
}

boolean execute(Command command) {
    boolean succeeds = command.operation().equals("put") || command.expected().equals(values.get(command.key()));
    if (succeeds) values.put(command.key(), command.value());
    return succeeds;
}

// The state after all records before nextOffset. It is saved as text such as "2;value,x,1;result,r1,true".
record Snapshot(long nextOffset, Map<String, String> values, Map<String, Boolean> results) {
    String encode() {
        var text = new StringBuilder().append(nextOffset);
        for (String key : values.keySet()) text.append(";value," + key + "," + values.get(key));
        for (String id : results.keySet()) text.append(";result," + id + "," + results.get(id));
        return text.toString();
    }

    static Snapshot decode(String text) {
        String[] entries = text.split(";");
        Map<String, String> values = new HashMap<>();
        Map<String, Boolean> results = new HashMap<>();
        for (int i = 1; i < entries.length; i++) {
            String[] parts = entries[i].split(",", -1);
            if (parts[0].equals("value")) {
                values.put(parts[1], parts[2]);
            } else {
                results.put(parts[1], Boolean.parseBoolean(parts[2]));
            }
        }
        return new Snapshot(Long.parseLong(entries[0]), values, results);
    }
}

// The state and its offset are copied under one lock, so that they match.
Snapshot capture() {
    synchronized (lock) {
        return new Snapshot(nextOffset, Map.copyOf(values), Map.copyOf(results));
    }
}

void restore(KafkaConsumer<String, String> reader) {
    Snapshot saved = newestSnapshot();
    synchronized (lock) {
        values = new HashMap<>(saved.values());
        results = new HashMap<>(saved.results());
        nextOffset = saved.nextOffset();
        lock.notifyAll();
    }
    reader.seek(logPartition, saved.nextOffset());
}

// A slow instance can save an older snapshot after a newer one, so the last record may not be the newest.
Snapshot newestSnapshot() {
    Snapshot newest = new Snapshot(0, Map.of(), Map.of());
    try (var reader = openReader(snapshotPartition)) {
        long end = reader.endOffsets(List.of(snapshotPartition)).get(snapshotPartition);
        while (reader.position(snapshotPartition) < end) {
            for (var each : reader.poll(Duration.ofMillis(500))) {
                Snapshot saved = Snapshot.decode(each.value());
                if (saved.nextOffset() > newest.nextOffset()) newest = saved;
            }
        }
    }
    return newest;
}
