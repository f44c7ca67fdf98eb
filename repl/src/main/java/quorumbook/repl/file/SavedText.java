package quorumbook.repl.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Text as people save it: in UTF-8, or in UTF-16 behind the mark that says so, as Windows PowerShell writes what is piped. */
public final class SavedText {
    /** The size limit of a submission, in bytes. A long answer has 10 KiB. */
    public static final int LARGEST_SUBMISSION = 256 * 1024;

    private static final int FEWEST = 2;

    private SavedText() {}

    /** @throws CharacterCodingException if it is neither */
    public static String of(byte[] bytes) throws CharacterCodingException {
        return encoding(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    }

    /** @throws CharacterCodingException if it is neither */
    public static String read(Path file) throws IOException {
        return of(Files.readAllBytes(file));
    }

    /** @throws IOException also if the file is larger than that, or never ends */
    public static String read(Path file, int maxBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, maxBytes);
        }
    }

    /** Reads one byte more than allowed at most. */
    public static String read(InputStream in, int maxBytes) throws IOException {
        byte[] bytes = in.readNBytes(maxBytes + 1);
        if (bytes.length > maxBytes) {
            throw new IOException("it is larger than the limit of " + maxBytes / 1024 + " KiB");
        }
        return of(bytes);
    }

    /** The file that a person means by that name: {@code ~} is their home folder. */
    public static Path path(String name) {
        boolean isAtHome = name.equals("~") || name.startsWith("~/");
        return isAtHome ? Path.of(System.getProperty("user.home"), name.substring(1)) : Path.of(name);
    }

    /** What the text says of itself: UTF-16 if it begins with its mark, else UTF-8. */
    public static Charset encoding(byte[] bytes) {
        int first = bytes.length < FEWEST ? 0 : (bytes[0] & 0xff) << 8 | bytes[1] & 0xff;
        return first == 0xfffe || first == 0xfeff ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }
}
