package quorumbook.repl.grading.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.MemoryLimitException;
import org.apache.commons.compress.PasswordRequiredException;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.sevenz.SevenZArchiveEntry;
import org.apache.commons.compress.archivers.sevenz.SevenZFile;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;

/** Unpacks a tar, tar.gz or 7z into memory. Their files are compressed as one stream, so the limits apply to all of them together. */
final class SolidArchive {
    /** The memory limit. 7-Zip shrinks its dictionary to the size of the content, but other programs declare up to 64 MiB. */
    private static final int MEMORY_KIB = 80 * 1024;

    private final ArchiveTree tree = new ArchiveTree();
    private long remainingBytes = Zip.MAX_BYTES;
    private int entries;

    private SolidArchive() {}

    /** @throws Refusal if the archive is damaged, password-protected or too large */
    static ArchiveTree open(String name, byte[] bytes) throws Refusal {
        SolidArchive archive = new SolidArchive();
        try {
            if (Archives.isTar(name)) {
                archive.readTar(bytes);
            } else {
                archive.readSevenZip(bytes);
            }
            return archive.tree;
        } catch (Refusal e) {
            throw e;
        } catch (PasswordRequiredException e) {
            throw new Refusal("The archive is locked with a password. Pack it again without one.");
        } catch (MemoryLimitException e) {
            throw new Refusal("The archive needs too much memory to unpack. Pack it as a zip.");
        } catch (IOException | RuntimeException e) {
            throw damaged();
        }
    }

    private void readTar(byte[] bytes) throws IOException {
        try (TarArchiveInputStream tar =
                new TarArchiveInputStream(new ByteArrayInputStream(inflated(bytes)), UTF_8.name())) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                // A sparse file can declare terabytes, all of which would have to be read in order to skip it.
                if (entry.isSparse() || entries == Item.MAX_ENTRIES) {
                    throw new Refusal(
                            Texts.of("The archive holds a sparse file, or more than {0} files.", Item.MAX_ENTRIES));
                }
                count(entry);
                add(entry, kind(entry), tar.readAllBytes());
            }
        }
        if (entries == 0) {
            throw damaged();
        }
    }

    /** Inflates before the tar is parsed, because the library reads a long name or an extended header of any size. */
    private static byte[] inflated(byte[] bytes) throws IOException {
        if (!GzipCompressorInputStream.matches(bytes, bytes.length)) {
            return bytes;
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            byte[] all = in.readNBytes(Zip.MAX_BYTES + 1);
            if (all.length > Zip.MAX_BYTES) {
                throw new Refusal(Texts.of("The archive holds more than {0}.", Item.formatSize(Zip.MAX_BYTES)));
            }
            return all;
        }
    }

    private static Item.Kind kind(TarArchiveEntry entry) {
        if (entry.isSymbolicLink() || entry.isLink()) {
            return Item.Kind.LINK;
        }
        return entry.getLinkFlag() == TarConstants.LF_NORMAL || entry.getLinkFlag() == TarConstants.LF_OLDNORM
                ? Item.Kind.FILE
                : Item.Kind.OTHER;
    }

    private void readSevenZip(byte[] bytes) throws IOException {
        try (SevenZFile archive = SevenZFile.builder()
                .setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes))
                .setMaxMemoryLimitKiB(MEMORY_KIB)
                .get()) {
            for (SevenZArchiveEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
                count(entry);
                byte[] content = new byte[Math.toIntExact(entry.getSize())];
                for (int filled = 0; filled < content.length; ) {
                    int read = archive.read(content, filled, content.length - filled);
                    if (read < 0) {
                        throw damaged();
                    }
                    filled += read;
                }
                // On Unix, packers put the file's mode into the upper half of the attributes.
                add(entry, Archives.kindOfMode(entry.getWindowsAttributes() >>> 16), content);
            }
        }
    }

    private void count(ArchiveEntry entry) throws Refusal {
        remainingBytes -= entry.getSize();
        if (++entries > Item.MAX_ENTRIES || remainingBytes < 0) {
            throw new Refusal(Message.of(
                    "The archive holds more than {0}, or more than {1} files.",
                    Item.formatSize(Zip.MAX_BYTES), Item.MAX_ENTRIES));
        }
    }

    private void add(ArchiveEntry entry, Item.Kind kind, byte[] content) {
        if (!entry.isDirectory()) {
            // Like the tar command, read an absolute path as a relative one, and several slashes as one.
            tree.add(entry.getName().replaceAll("/+", "/").replaceFirst("^/", ""), kind, (path, limit) -> content);
        }
    }

    private static Refusal damaged() {
        return new Refusal("The archive cannot be read: it is damaged or incomplete. Pack it again.");
    }
}
