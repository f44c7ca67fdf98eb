package quorumbook.repl.workbook;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import quorumbook.repl.file.FolderLock;
import quorumbook.repl.file.StoredFile;

/**
 * An append-only log of the learner's actions, with lines of the form {@code time TAB kind TAB lesson TAB details}. A crash loses at most
 * the line that was being written. Such an incomplete line is skipped when reading, and terminated before the next line is written. Two
 * workbooks may write at the same time.
 */
public final class Journal {
    /** Terminates an incomplete line. The tabs give it too many fields, so it is never parsed as an entry, wherever it was cut off. */
    private static final String INCOMPLETE_LINE_END = "\t\t\t\t\n";

    private final Path file;

    private Journal(Path file) {
        this.file = file;
    }

    public static Journal at(Path file) {
        return new Journal(file);
    }

    /** The path of a file or folder in the same folder as the journal. */
    Path sibling(String name) {
        return file.resolveSibling(name);
    }

    /**
     * One line.
     *
     * @param kind {@code opened}, {@code position}, {@code checked}, {@code hint}, {@code skipped}, {@code answer},
     *     {@code path}, {@code quiz} and others
     * @param lesson the lesson's id
     * @param details details that depend on the kind; tabs and line breaks are replaced by spaces
     */
    public record Entry(Instant at, String kind, String lesson, String details) {
        public Entry {
            details = details.replaceAll("[\\t\\r\\n]", " ");
        }

        private String line() {
            return String.join("\t", at.toString(), kind, lesson, details) + "\n";
        }

        private static Optional<Entry> parse(String line) {
            String[] fields = line.split("\t", -1);
            if (fields.length != 4) {
                return Optional.empty();
            }
            try {
                return Optional.of(new Entry(Instant.parse(fields[0]), fields[1], fields[2], fields[3]));
            } catch (DateTimeParseException e) {
                return Optional.empty();
            }
        }
    }

    /** @param end the offset at which the next line begins */
    record Lines(List<Entry> entries, int end) {}

    /** The entries of all complete lines, oldest first. */
    public List<Entry> read() throws IOException {
        return readFrom(0).entries();
    }

    /** The complete lines from that byte offset on. */
    Lines readFrom(int offset) throws IOException {
        if (!Files.exists(file) || (offset > 0 && Files.size(file) == offset)) {
            return new Lines(List.of(), offset);
        }
        byte[] bytes = StoredFile.bytes(file);
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] != '\n') {
            end--;
        }
        int start = Math.min(offset, end);
        List<Entry> entries = new ArrayList<>();
        new String(bytes, start, end - start, StandardCharsets.UTF_8)
                .lines()
                .forEach(line -> Entry.parse(line).ifPresent(entries::add));
        return new Lines(entries, end);
    }

    /** Appends one line, and syncs it to the disk. */
    public void append(Entry entry) throws IOException {
        // Lock the folder, because a lock on the journal itself would be released whenever a reader in this process
        // closes the file.
        FolderLock.runLocked(sibling("").toAbsolutePath(), () -> write(entry));
    }

    /** Appends the entries that the function derives from the present ones. No other workbook can write in between. */
    void appendAfterReading(UnaryOperator<List<Entry>> additions) throws IOException {
        FolderLock.runLocked(sibling("").toAbsolutePath(), () -> {
            for (Entry entry : additions.apply(read())) {
                write(entry);
            }
        });
    }

    /** Appends with a stream instead of a FileChannel, because an interrupt would close a channel. */
    private void write(Entry entry) throws IOException {
        try (FileOutputStream out = new FileOutputStream(file.toFile(), true)) {
            out.write(((endsWithIncompleteLine() ? INCOMPLETE_LINE_END : "") + entry.line())
                    .getBytes(StandardCharsets.UTF_8));
            out.getFD().sync();
        }
    }

    private boolean endsWithIncompleteLine() throws IOException {
        try (RandomAccessFile read = new RandomAccessFile(file.toFile(), "r")) {
            if (read.length() == 0) {
                return false;
            }
            read.seek(read.length() - 1);
            return read.read() != '\n';
        }
    }
}
