package quorumbook.labs.observe.replica;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import quorumbook.labs.text.Bytes;

/**
 * One reading of a replica's segment files.
 *
 * @param topicId tells a topic from an earlier one of its name; empty if the broker has no folder for the partition
 */
record ReplicaLog(String topicId, NavigableMap<Long, LogRecord> records, long end) {
    static final int MAX_BYTES = 256 << 10;
    static final int MAX_RECORDS = 2_000;
    static final ReplicaLog NONE = new ReplicaLog("", new TreeMap<>(), 0);
    private static final int MAX_SEGMENTS = 8;
    private static final int MAX_VALUE = 40;

    record LogRecord(long offset, int epoch, long timestamp, String value) {}

    /**
     * Finds each segment by the end of the one before, because listing a container's folder would copy its large index files.
     *
     * @param folder the first {@link #MAX_BYTES} of a file in the partition's folder
     * @param reportedEnd what the broker has said, if it answers
     * @param earlier the reading before, which saves reading the topic's id while both have the same first record
     * @return empty if the log is too large
     */
    static Optional<ReplicaLog> read(
            Function<String, Optional<byte[]>> folder, OptionalLong reportedEnd, ReplicaLog earlier) {
        NavigableMap<Long, LogRecord> records = new TreeMap<>();
        long end = 0;
        Optional<byte[]> segment = folder.apply(segmentName(end));
        if (segment.isEmpty()) {
            end = logStart(text(folder.apply("leader-epoch-checkpoint")));
            segment = folder.apply(segmentName(end));
        }
        for (int count = 0; segment.isPresent(); count++) {
            if (count == MAX_SEGMENTS || segment.get().length >= MAX_BYTES) {
                return Optional.empty();
            }
            long start = end;
            for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(segment.get()))
                    .batches()) {
                end = batch.nextOffset();
                if (end > MAX_RECORDS) {
                    return Optional.empty();
                }
                for (Record record : batch) {
                    boolean hasValue = record.hasValue() && !batch.isControlBatch();
                    String value = hasValue ? Bytes.preview(record.value(), MAX_VALUE) : "";
                    records.put(
                            record.offset(),
                            new LogRecord(record.offset(), batch.partitionLeaderEpoch(), record.timestamp(), value));
                }
            }
            boolean isLast = end == start || end >= reportedEnd.orElse(Long.MAX_VALUE);
            segment = isLast ? Optional.empty() : folder.apply(segmentName(end));
        }
        boolean isSameTopic = !records.isEmpty() && records.firstEntry().equals(earlier.records.firstEntry());
        String topicId = isSameTopic ? earlier.topicId : text(folder.apply("partition.metadata"));
        return Optional.of(new ReplicaLog(topicId, records, end));
    }

    /** After two header lines, the file has "epoch start-offset" for each epoch that retention has left. */
    private static long logStart(String epochs) {
        return epochs.lines()
                .skip(2)
                .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
                .findFirst()
                .orElse(0);
    }

    private static String segmentName(long offset) {
        return String.format(Locale.ROOT, "%020d.log", offset);
    }

    private static String text(Optional<byte[]> file) {
        return new String(file.orElse(new byte[0]), UTF_8);
    }

    /** A gap before the log's end does not count, because that is what retention and compaction leave. */
    boolean lacks(LogRecord record) {
        LogRecord own = records.get(record.offset());
        return own == null ? record.offset() >= end : own.epoch() != record.epoch();
    }
}
