package quorumbook.repl.grading.queue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Splits a message that may exceed Kafka's record size. Each chunk begins with the message's id, its index, and the number
 * of chunks.
 */
public final class Chunk {
    static final int MAX_BYTES = 512 * 1024;
    private static final int HEADER_BYTES = Long.BYTES + 2 * Integer.BYTES;

    private Chunk() {}

    static List<byte[]> split(byte[] message) {
        long id = UUID.randomUUID().getLeastSignificantBits();
        int count = message.length / MAX_BYTES + 1;
        return IntStream.range(0, count)
                .mapToObj(index -> {
                    int from = index * MAX_BYTES;
                    int length = Math.min(MAX_BYTES, message.length - from);
                    return ByteBuffer.allocate(HEADER_BYTES + length)
                            .putLong(id)
                            .putInt(index)
                            .putInt(count)
                            .put(message, from, length)
                            .array();
                })
                .toList();
    }

    /** Joins the chunks of messages that arrive interleaved. Not thread-safe. */
    public static final class Assembler {
        private final Map<Long, SortedMap<Integer, byte[]>> incomplete = new HashMap<>();

        /**
         * Adds a chunk, and returns the whole message if that was its last missing chunk.
         *
         * @throws IOException if the bytes are too short to be a chunk
         */
        public Optional<byte[]> add(byte[] chunk) throws IOException {
            if (chunk.length < HEADER_BYTES) {
                throw new IOException("the record is too short");
            }
            ByteBuffer header = ByteBuffer.wrap(chunk);
            long id = header.getLong();
            SortedMap<Integer, byte[]> chunks = incomplete.computeIfAbsent(id, any -> new TreeMap<>());
            chunks.put(header.getInt(), chunk);
            if (chunks.size() < header.getInt()) {
                return Optional.empty();
            }
            incomplete.remove(id);
            ByteArrayOutputStream message = new ByteArrayOutputStream();
            chunks.values().forEach(each -> message.write(each, HEADER_BYTES, each.length - HEADER_BYTES));
            return Optional.of(message.toByteArray());
        }
    }
}
