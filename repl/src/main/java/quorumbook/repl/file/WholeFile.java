package quorumbook.repl.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.UUID;

/** A file that readers see whole or not at all. */
public final class WholeFile {
    private WholeFile() {}

    /** Writes it, in UTF-8, over what there was; makes the folders it lies in. Returns the file. */
    public static Path write(Path file, String text) throws IOException {
        return write(file, encoded(text));
    }

    /** The same for bytes. */
    public static Path write(Path file, byte[] bytes) throws IOException {
        return write(file, bytes, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /** The same, and a power cut leaves one of the two whole as well. */
    public static Path writeDurably(Path file, String text) throws IOException {
        return write(
                file, encoded(text), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    }

    /** Unlike {@code getBytes}, refuses text that is not valid Unicode. */
    private static byte[] encoded(String text) throws IOException {
        ByteBuffer buffer = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
        return Arrays.copyOf(buffer.array(), buffer.limit());
    }

    private static Path write(Path file, byte[] bytes, OpenOption... how) throws IOException {
        Files.createDirectories(file.toAbsolutePath().getParent());
        // Not a temporary file of the JDK's: those only their owner may read, and a course's system may be somebody
        // else.
        Path draft = file.resolveSibling("." + UUID.randomUUID() + ".draft");
        try {
            Files.write(draft, bytes, how);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(draft);
        }
        return file;
    }
}
