package quorumbook.repl.grading.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;
import tools.jackson.core.JacksonException;

/**
 * The file {@code index.jsonl}, which has a line for each stored attempt, in the order in which runs produced or reused them. When a later
 * run reuses an attempt, its line is appended again, and its earlier lines are ignored. Guarded by the {@link Store}.
 */
final class Index {
    private final Path file;
    /** The lines, by the path of their receipt. */
    private final Map<String, Line> lines = new LinkedHashMap<>();

    private final List<String> remarks = new ArrayList<>();
    /** The length in bytes of the file's complete lines. */
    private long completeBytes;

    private Index(Path file) {
        this.file = file;
    }

    /**
     * One attempt.
     *
     * @param submitted SHA-256 of the text that was run; empty if no text was run
     * @param receipt the receipt's folder, relative to the store's folder, with forward slashes
     * @param sha256 the hash of the receipt's {@code receipt.json}
     */
    record Line(
            String learner,
            String exercise,
            String submitted,
            long seed,
            String attempt,
            Outcome verdict,
            Instant gradedAt,
            String receipt,
            String sha256) {
        static final Comparator<Line> BY_TIME =
                Comparator.comparing(Line::gradedAt).thenComparing(Line::attempt);

        boolean ranSubmissionOf(String learner, String exercise) {
            return this.learner.equals(learner) && this.exercise.equals(exercise) && !submitted.isEmpty();
        }

        /** Computes the line for a receipt from its files on the disk. */
        static Line of(Receipt receipt) throws IOException {
            return of(
                    receipt.result(),
                    DigestUtils.sha256Hex(StoredFile.bytes(receipt.folder().resolve(Manifest.FILE))));
        }

        static Line of(AttemptResult result, String sha256) {
            String[] exercise = result.exercise().split("/", 2);
            String receipt = String.join(
                    "/",
                    "receipts",
                    FileName.of(result.learner()),
                    FileName.of(exercise[0]),
                    FileName.of(exercise.length > 1 ? exercise[1] : ""),
                    FileName.of(result.attempt()));
            return new Line(
                    result.learner(),
                    result.exercise(),
                    result.submitted(),
                    result.seed(),
                    result.attempt(),
                    result.verdict(),
                    result.gradedAt(),
                    receipt,
                    sha256);
        }
    }

    /** Reads the complete lines. An incomplete last line is dropped, and reported in {@link #remarks}. */
    static Index open(Path file) throws IOException {
        Index index = new Index(file);
        if (Files.exists(file)) {
            index.read(StoredFile.bytes(file));
        }
        return index;
    }

    private void read(byte[] bytes) {
        int from = 0;
        for (int at = 0; at < bytes.length; at++) {
            if (bytes[at] == '\n') {
                add(new String(bytes, from, at - from, StandardCharsets.UTF_8));
                from = at + 1;
            }
        }
        completeBytes = from;
        if (from < bytes.length) {
            remarks.add("The last line of " + file + " was torn off; it is dropped.");
        }
    }

    private void add(String line) {
        try {
            put(Manifest.MAPPER.readValue(line, Line.class));
        } catch (JacksonException e) {
            remarks.add("A line of " + file + " is not understood, and is passed over: " + e.getOriginalMessage());
        }
    }

    private void put(Line line) {
        lines.remove(line.receipt());
        lines.put(line.receipt(), line);
    }

    /** One line for each attempt. The attempt that was most recently produced or reused is last. */
    List<Line> lines() {
        return List.copyOf(lines.values());
    }

    List<String> remarks() {
        return List.copyOf(remarks);
    }

    /** Appends a line after the last complete one, and syncs it to the disk. */
    void append(Line line) throws IOException {
        // Open a new channel each time, because an interrupt would close a shared channel for all threads.
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            channel.truncate(completeBytes);
            channel.position(completeBytes);
            Disk.writeAll(channel, text(line));
            channel.force(true);
            completeBytes = channel.position();
            put(line);
        }
    }

    /** Rewrites the file without these lines. */
    void drop(List<Line> removed) throws IOException {
        removed.forEach(line -> lines.remove(line.receipt()));
        StringBuilder left = new StringBuilder();
        lines.values().forEach(line -> left.append(text(line)));
        completeBytes = Files.size(AtomicFiles.writeDurably(file, left.toString()));
    }

    private static String text(Line line) {
        return Manifest.MAPPER.writeValueAsString(line) + "\n";
    }
}
