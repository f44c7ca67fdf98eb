package quorumbook.repl.grading.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import quorumbook.labs.text.Texts;

/** Reads a tar or tar.gz in memory, with the limits of a {@link Zip}. Nothing is written to a disk. */
final class Tar {
    private Tar() {}

    /** Reads an archive sequentially, from its first entry to its last. */
    @FunctionalInterface
    interface Reader {
        void read(byte[] bytes, Visitor visitor) throws Refusal;
    }

    /** Receives each entry that is not a folder. The item can be read only during the call. */
    @FunctionalInterface
    interface Visitor {
        void visit(List<String> path, Item item);
    }

    /** @throws Refusal if the archive is damaged or too large; some entries may have been visited by then */
    static void read(byte[] bytes, Visitor visitor) throws Refusal {
        try (TarArchiveInputStream tar =
                new TarArchiveInputStream(new ByteArrayInputStream(inflated(bytes)), UTF_8.name())) {
            int entries = 0;
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                // A sparse file can declare terabytes, all of which would have to be read in order to skip it.
                if (++entries > Item.MAX_ENTRIES || entry.isSparse()) {
                    throw new Refusal(
                            Texts.of("The archive holds a sparse file, or more than {0} files.", Item.MAX_ENTRIES));
                }
                if (!entry.isDirectory()) {
                    visit(entry.getName(), kind(entry), tar, visitor);
                }
            }
            if (entries == 0) {
                throw damaged();
            }
        } catch (Refusal e) {
            throw e;
        } catch (IOException | RuntimeException e) {
            throw damaged();
        }
    }

    static void visit(String name, Item.Kind kind, InputStream content, Visitor visitor) {
        List<String> path = Stream.of(name.split("/", Inventory.MAX_DEPTH))
                .filter(segment -> !segment.isEmpty() && !segment.equals("."))
                .toList();
        if (!path.isEmpty()) {
            visitor.visit(
                    path, new Entry(path.get(path.size() - 1), Names.printable(String.join("/", path)), kind, content));
        }
    }

    private static byte[] inflated(byte[] bytes) throws IOException {
        if (bytes.length < 2 || bytes[0] != 0x1f || bytes[1] != (byte) 0x8b) {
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

    static Refusal damaged() {
        return new Refusal("The archive cannot be read: it is damaged or incomplete. Pack it again.");
    }

    private record Entry(String name, String displayPath, Item.Kind kind, InputStream content) implements Item {
        @Override
        public List<Item> children() {
            return List.of();
        }

        @Override
        public byte[] bytes(int maxBytes) throws Refusal {
            byte[] bytes;
            try {
                bytes = content.readNBytes(maxBytes + 1);
            } catch (IOException e) {
                throw damaged();
            }
            if (bytes.length > maxBytes) {
                throw new Refusal(Texts.of("{0} is larger than {1}.", displayPath, Item.formatSize(maxBytes)));
            }
            return bytes;
        }
    }
}
