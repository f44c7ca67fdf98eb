package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.List;
import java.util.zip.CRC32;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import quorumbook.labs.text.Texts;

/**
 * An untrusted zip in memory, which needs no closing. An entry is inflated only when it is read, up to a size limit. So false sizes and
 * overlapping entries are harmless.
 */
record Zip(ArchiveTree tree, ZipNames names) {
    /** The size limit. A zip of source files is far smaller, but one that includes a Git history may be this large. */
    static final int MAX_BYTES = 32 * 1024 * 1024;

    /** The limit for all names and extra fields together. Names, dates and owners normally take about 100 bytes for each file. */
    private static final int MAX_METADATA_BYTES = 3 * 1024 * 1024;

    /** The length of a central directory entry without its name and extra fields. */
    private static final int ENTRY_HEADER_BYTES = 46;

    /** @throws Refusal if these bytes are not a zip, or if it has too many entries or too much metadata */
    static Zip open(byte[] bytes) throws Refusal {
        requireSmallDirectory(bytes);
        ZipFile file;
        try {
            file = ZipFile.builder()
                    .setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes))
                    // The central directory has all that is needed, and every local header could be forged.
                    .setIgnoreLocalFileHeader(true)
                    .get();
        } catch (IOException | RuntimeException e) {
            // For forged sizes and offsets, the library does not always throw an IOException.
            throw damagedZipRefusal();
        }
        List<ZipArchiveEntry> entries = Collections.list(file.getEntries());
        ZipNames names = ZipNames.of(entries);
        ArchiveTree tree = new ArchiveTree();
        for (ZipArchiveEntry entry : entries) {
            tree.add(
                    names.name(entry),
                    Archives.kindOfMode(entry.getUnixMode()),
                    (path, limit) -> read(file, entry, path, limit));
        }
        return new Zip(tree, names);
    }

    /**
     * Rejects a central directory that would fill the memory when the library parses it. The zip's own counts cannot be trusted, so this
     * scans for the signature that begins each entry. That gives upper bounds for the entries and for their names and extra fields.
     */
    private static void requireSmallDirectory(byte[] bytes) throws Refusal {
        int signatures = 0;
        long metadataBytes = 0;
        for (int at = 0; at + ENTRY_HEADER_BYTES <= bytes.length; at++) {
            if (bytes[at] == 'P' && bytes[at + 1] == 'K' && bytes[at + 2] == 1 && bytes[at + 3] == 2) {
                signatures++;
                metadataBytes += unsignedShort(bytes, at + 28) + unsignedShort(bytes, at + 30);
            }
        }
        if (signatures > Item.MAX_ENTRIES) {
            throw new Refusal(Texts.of("The zip holds more than {0} files.", Item.MAX_ENTRIES));
        }
        if (metadataBytes > MAX_METADATA_BYTES) {
            throw new Refusal(
                    Texts.of("The zip says more than {0} about its files.", Item.formatSize(MAX_METADATA_BYTES)));
        }
    }

    private static int unsignedShort(byte[] bytes, int at) {
        return (bytes[at] & 0xff) + ((bytes[at + 1] & 0xff) << 8);
    }

    /** The library's own message is about its internal classes and would not help a learner, so it is replaced. */
    private static Refusal damagedZipRefusal() {
        return new Refusal("The zip cannot be read: it is damaged, or not all of it has arrived. Pack it anew.");
    }

    private static byte[] read(ZipFile file, ZipArchiveEntry entry, String path, int limit) throws Refusal {
        if (entry.getGeneralPurposeBit().usesEncryption()) {
            throw new Refusal(Texts.of("{0} is locked with a password.", path));
        }
        if (entry.getMethod() != ZipArchiveEntry.STORED && entry.getMethod() != ZipArchiveEntry.DEFLATED) {
            throw new Refusal(
                    Texts.of("{0} is packed by a method that few programs know; pack it as a plain zip.", path));
        }
        byte[] bytes;
        try (InputStream in = file.getInputStream(entry)) {
            bytes = in.readNBytes(limit);
        } catch (IOException | RuntimeException e) {
            throw damagedZipRefusal();
        }
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        // The caller refuses an entry that reaches the limit as too large.
        if (bytes.length < limit && (bytes.length != entry.getSize() || checksum.getValue() != entry.getCrc())) {
            throw new Refusal(Texts.of("{0} is damaged: the zip says that it holds something else.", path));
        }
        return bytes;
    }
}
