// caught by: earlier-promises-hold
// It saves each value with writeUTF, which takes at most 65535 bytes.
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.util.Base64;

private final Map<String, String> values = new HashMap<>();
private final Map<String, Boolean> results = new HashMap<>();
private long next = 0;
private TopicPartition logPartition;
private TopicPartition snapshotPartition;
private KafkaProducer<String, String> writer;
private KafkaConsumer<String, String> reader;

KafkaConsumer<String, String> readerOf(TopicPartition partition) {
    var opened = consumer("store", Map.of("enable.auto.commit", "false", "auto.offset.reset", "none", "fetch.max.wait.ms", "100"));
    opened.assign(List.of(partition));
    opened.seek(partition, 0L);
    return opened;
}

long endOf(TopicPartition partition) throws Exception {
    return admin.listOffsets(Map.of(partition, OffsetSpec.latest())).partitionResult(partition).get().offset();
}

void start(String log, String snapshots) throws Exception {
    logPartition = new TopicPartition(log, 0);
    snapshotPartition = new TopicPartition(snapshots, 0);
    writer = producer(Map.of("acks", "all", "enable.idempotence", "true", "linger.ms", "0"));
    reader = readerOf(logPartition);
}

// A command is: operation, id, key, expected, value.
void applyCommand(String command) {
    String[] parts = command.split(",", -1);
    if (results.containsKey(parts[1])) return;
    boolean takesEffect = parts[0].equals("put") || parts[3].equals(values.get(parts[2]));
    if (takesEffect) values.put(parts[2], parts[4]);
    results.put(parts[1], takesEffect);
}

void catchUpTo(long target) throws Exception {
    while (next < target) {
        try {
            for (var each : reader.poll(Duration.ofMillis(100))) {
                applyCommand(each.value());
                next = each.offset() + 1;
            }
        } catch (org.apache.kafka.clients.consumer.OffsetOutOfRangeException deleted) {
            loadNewestSnapshot();
            reader.seek(logPartition, next);
        } catch (RuntimeException failure) {
            reader.seek(logPartition, next);
            throw failure;
        }
    }
}

// The key of a snapshot's record is the offset of the next command.
void loadNewestSnapshot() throws Exception {
    long end = endOf(snapshotPartition);
    long bestOffset = next;
    String bestState = null;
    try (var loader = readerOf(snapshotPartition)) {
        long seen = 0;
        while (seen < end) {
            for (var each : loader.poll(Duration.ofMillis(100))) {
                seen = each.offset() + 1;
                long covers = Long.parseLong(each.key());
                if (covers > bestOffset) {
                    bestOffset = covers;
                    bestState = each.value();
                }
            }
        }
    }
    if (bestState == null) return;
    values.clear();
    results.clear();
    decodeState(bestState);
    next = bestOffset;
}

boolean submit(String operation, String id, String key, String expected, String value) throws Exception {
    if (!results.containsKey(id)) {
        String command = String.join(",", operation, id, key, expected, value);
        catchUpTo(writer.send(new ProducerRecord<String, String>(logPartition.topic(), command)).get().offset() + 1);
    }
    return results.get(id);
}

void put(String id, String key, String value) throws Exception {
    submit("put", id, key, "", value);
}

boolean compareAndSet(String id, String key, String expected, String value) throws Exception {
    return submit("cas", id, key, expected, value);
}

String get(String key) throws Exception {
    catchUpTo(endOf(logPartition));
    return values.get(key);
}

void snapshot() throws Exception {
    catchUpTo(endOf(logPartition));
    writer.send(new ProducerRecord<String, String>(snapshotPartition.topic(), Long.toString(next), encodeState())).get();
    admin.deleteRecords(Map.of(logPartition, RecordsToDelete.beforeOffset(next))).all().get();
}

// A binary format needs no separators.
String encodeState() throws Exception {
    var bytes = new ByteArrayOutputStream();
    var out = new DataOutputStream(bytes);
    out.writeInt(values.size());
    for (var entry : values.entrySet()) {
        out.writeUTF(entry.getKey());
        out.writeUTF(entry.getValue());
    }
    out.writeInt(results.size());
    for (var entry : results.entrySet()) {
        out.writeUTF(entry.getKey());
        out.writeBoolean(entry.getValue());
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
}

void decodeState(String state) throws Exception {
    var in = new DataInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(state)));
    for (int left = in.readInt(); left > 0; left--) values.put(in.readUTF(), in.readUTF());
    for (int left = in.readInt(); left > 0; left--) results.put(in.readUTF(), in.readBoolean());
}
