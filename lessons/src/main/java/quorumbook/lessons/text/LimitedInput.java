package quorumbook.lessons.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads input up to a size limit, so that a huge or endless file cannot fill the heap. */
public final class LimitedInput {
    private static final int KIB = 1024;
    private static final int MIB = KIB * KIB;

    private LimitedInput() {}

    /** @throws NotTextException if the file is larger; its message names the limit */
    public static byte[] read(Path file, int maxBytes) throws IOException {
        if (Files.size(file) > maxBytes) {
            throw tooLarge(maxBytes);
        }
        // A pipe or a device has no size, so the limit is enforced again while reading.
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, maxBytes);
        }
    }

    /** Like {@link #read(Path, int)}, but for a stream, which stays open. */
    public static byte[] read(InputStream in, int maxBytes) throws IOException {
        byte[] bytes = in.readNBytes(maxBytes + 1);
        if (bytes.length > maxBytes) {
            throw tooLarge(maxBytes);
        }
        return bytes;
    }

    private static NotTextException tooLarge(int maxBytes) {
        return new NotTextException(
                "{0} is larger than {1}", maxBytes < MIB ? maxBytes / KIB + " KiB" : maxBytes / MIB + " MiB");
    }
}
