package quorumbook.repl.grading.intake;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.MemoryLimitException;
import org.apache.commons.compress.PasswordRequiredException;
import org.apache.commons.compress.archivers.sevenz.SevenZArchiveEntry;
import org.apache.commons.compress.archivers.sevenz.SevenZFile;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import quorumbook.labs.kit.Message;

/** Reads a 7z archive in memory. Its files are compressed as one stream, so it is read in order and with the limits of a {@link Tar}. */
final class SevenZip {
    /** The memory limit. 7-Zip shrinks its dictionary to the size of the content, but other programs declare up to 64 MiB. */
    private static final int MEMORY_KIB = 80 * 1024;

    private SevenZip() {}

    /** @throws Refusal if the archive is damaged, password-protected or too large */
    static void read(byte[] bytes, Tar.Visitor visitor) throws Refusal {
        try (SevenZFile archive = SevenZFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes))
                .setMaxMemoryLimitKiB(MEMORY_KIB)
                .get()) {
            requireWithinLimits(archive);
            for (SevenZArchiveEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                if (!entry.isDirectory()) {
                    Tar.visit(entry.getName().replace('\\', '/'), kind(entry), content(archive, entry), visitor);
                }
            }
        } catch (Refusal e) {
            throw e;
        } catch (PasswordRequiredException e) {
            throw new Refusal("The archive is locked with a password. Pack it again without one.");
        } catch (MemoryLimitException e) {
            throw new Refusal("The archive needs too much memory to unpack. Pack it as a zip.");
        } catch (IOException | RuntimeException e) {
            throw Tar.damaged();
        }
    }

    private static void requireWithinLimits(SevenZFile archive) throws Refusal {
        int entries = 0;
        long remainingBytes = Zip.MAX_BYTES;
        for (SevenZArchiveEntry entry : archive.getEntries()) {
            remainingBytes -= entry.getSize();
            if (++entries > Item.MAX_ENTRIES || remainingBytes < 0) {
                throw new Refusal(Message.of(
                        "The archive holds more than {0}, or more than {1} files.",
                        Item.formatSize(Zip.MAX_BYTES), Item.MAX_ENTRIES));
            }
        }
    }

    private static InputStream content(SevenZFile archive, SevenZArchiveEntry entry) throws IOException {
        byte[] content = new byte[Math.toIntExact(entry.getSize())];
        int filled = 0;
        while (filled < content.length) {
            int read = archive.read(content, filled, content.length - filled);
            if (read < 0) {
                throw Tar.damaged();
            }
            filled += read;
        }
        return new ByteArrayInputStream(content);
    }

    /** On Unix, packers put the file's mode into the upper half of the attributes. */
    private static Item.Kind kind(SevenZArchiveEntry entry) {
        return ((entry.getWindowsAttributes() >>> 16) & UnixStat.FILE_TYPE_FLAG) == UnixStat.LINK_FLAG
                ? Item.Kind.LINK
                : Item.Kind.FILE;
    }
}
