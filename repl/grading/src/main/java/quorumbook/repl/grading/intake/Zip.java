package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;
import org.apache.commons.compress.archivers.zip.UnixStat;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import quorumbook.labs.text.Texts;

/**
 * An untrusted zip in memory, as a tree of items. Nothing is written to disk, and an entry is inflated only when it is read, up to a size
 * limit. So false sizes, overlapping entries and names that point outside the archive are harmless.
 */
final class Zip implements AutoCloseable {
    /** The size limit. A zip of source files is far smaller, but one that includes a Git history may be this large. */
    static final int MAX_BYTES = 32 * 1024 * 1024;

    /** Deeper entries are ignored, because a malicious name may contain thousands of slashes. */
    private static final int MAX_DEPTH = 16;

    /** The limit for all names and extra fields together. Names, dates and owners normally take about 100 bytes for each file. */
    private static final int MAX_METADATA_BYTES = 3 * 1024 * 1024;

    /** The length of a central directory entry without its name and extra fields. */
    private static final int ENTRY_HEADER_BYTES = 46;

    private final ZipFile file;
    private final ZipNames names;
    private final Branch root = new Branch("", "");
    private final List<String> ignoredNames = new ArrayList<>();

    private Zip(ZipFile file) {
        this.file = file;
        this.names = ZipNames.of(Collections.list(file.getEntries()));
    }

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
        Zip zip = new Zip(file);
        for (ZipArchiveEntry entry : Collections.list(file.getEntries())) {
            zip.add(entry);
        }
        return zip;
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

    /** The sanitised names of the entries that were ignored because their path is empty, too deep, or points outside the zip. */
    List<String> ignoredNames() {
        return ignoredNames;
    }

    ZipNames names() {
        return names;
    }

    Item root() {
        return root;
    }

    private void add(ZipArchiveEntry entry) {
        // Some versions of Windows' own zip tool wrote backslashes.
        String path = names.name(entry).replace('\\', '/');
        List<String> segments = new ArrayList<>(List.of(path.split("/", -1)));
        segments.removeIf(segment -> segment.equals("."));
        boolean folder =
                segments.size() > 1 && segments.get(segments.size() - 1).isEmpty();
        if (folder) {
            segments.remove(segments.size() - 1);
        }
        if (segments.isEmpty()
                || segments.size() > MAX_DEPTH
                || segments.contains("")
                || segments.contains("..")
                || segments.get(0).matches("[A-Za-z]:.*")) {
            ignoredNames.add(Names.printable(names.name(entry)));
            return;
        }
        Branch branch = root;
        for (String segment : segments.subList(0, segments.size() - 1)) {
            branch = branch.branch(segment);
        }
        String name = segments.get(segments.size() - 1);
        if (folder) {
            branch.branch(name);
        } else {
            branch.leaves.add(new Leaf(entry, name, branch.path(name)));
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** A folder. A zip need not have an entry for it: the path of a file inside it is enough. */
    private static final class Branch implements Item {
        private final String name;
        private final String path;
        private final Map<String, Branch> branches = new TreeMap<>();
        private final List<Leaf> leaves = new ArrayList<>();

        Branch(String name, String path) {
            this.name = name;
            this.path = path;
        }

        String path(String child) {
            return path.isEmpty() ? child : path + "/" + child;
        }

        Branch branch(String child) {
            return branches.computeIfAbsent(child, name -> new Branch(name, path(name)));
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public String displayPath() {
            return Names.printable(path);
        }

        @Override
        public Kind kind() {
            return Kind.FOLDER;
        }

        @Override
        public List<Item> children() {
            List<Item> inside = new ArrayList<>(branches.values());
            inside.addAll(leaves);
            return inside;
        }

        @Override
        public byte[] bytes(int maxBytes) throws Refusal {
            throw new Refusal(Texts.of("{0} is a folder.", displayPath()));
        }
    }

    private final class Leaf implements Item {
        private final ZipArchiveEntry entry;
        private final String name;
        private final String path;

        Leaf(ZipArchiveEntry entry, String name, String path) {
            this.entry = entry;
            this.name = name;
            this.path = path;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public String displayPath() {
            return Names.printable(path);
        }

        @Override
        public Kind kind() {
            return switch (entry.getUnixMode() & UnixStat.FILE_TYPE_FLAG) {
                case 0, UnixStat.FILE_FLAG -> Kind.FILE;
                case UnixStat.DIR_FLAG -> Kind.FOLDER;
                case UnixStat.LINK_FLAG -> Kind.LINK;
                default -> Kind.OTHER;
            };
        }

        @Override
        public List<Item> children() {
            return List.of();
        }

        @Override
        public byte[] bytes(int maxBytes) throws Refusal {
            if (entry.getGeneralPurposeBit().usesEncryption()) {
                throw new Refusal(Texts.of("{0} is locked with a password.", displayPath()));
            }
            if (entry.getMethod() != ZipArchiveEntry.STORED && entry.getMethod() != ZipArchiveEntry.DEFLATED) {
                throw new Refusal(Texts.of(
                        "{0} is packed by a method that few programs know; pack it as a plain zip.", displayPath()));
            }
            byte[] bytes;
            try (InputStream in = file.getInputStream(entry)) {
                bytes = in.readNBytes(maxBytes + 1);
            } catch (IOException | RuntimeException e) {
                throw damagedZipRefusal();
            }
            if (bytes.length > maxBytes) {
                throw new Refusal(Texts.of("{0} is larger than {1}.", displayPath(), Item.formatSize(maxBytes)));
            }
            CRC32 checksum = new CRC32();
            checksum.update(bytes);
            if (bytes.length != entry.getSize() || checksum.getValue() != entry.getCrc()) {
                throw new Refusal(
                        Texts.of("{0} is damaged: the zip says that it holds something else.", displayPath()));
            }
            return bytes;
        }
    }
}
