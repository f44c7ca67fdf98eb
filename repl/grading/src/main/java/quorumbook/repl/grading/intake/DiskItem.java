package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import quorumbook.labs.text.Texts;

/**
 * A file or folder on disk. Symbolic links are never followed. Only regular files are opened, since opening a pipe would block forever.
 *
 * @param root the real path of the submission's folder
 */
record DiskItem(Path root, Path path, Kind kind) implements Item {
    /** A path from the teacher's command line. It is trusted, so a symbolic link is followed here. */
    static DiskItem fromCommandLine(Path path) throws IOException {
        Path real = path.toRealPath();
        return new DiskItem(real, real, kind(real));
    }

    /** This item as the root of a separate submission, so that no path outside it can be read. */
    DiskItem asRoot() {
        return new DiskItem(path, path, kind);
    }

    private static Kind kind(Path path) throws IOException {
        BasicFileAttributes attributes =
                Files.readAttributes(path, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (attributes.isSymbolicLink()) {
            return Kind.LINK;
        }
        if (attributes.isDirectory()) {
            return Kind.FOLDER;
        }
        return attributes.isRegularFile() ? Kind.FILE : Kind.OTHER;
    }

    @Override
    public String name() {
        return String.valueOf(path.getFileName());
    }

    @Override
    public String displayPath() {
        return Names.printable(
                root.equals(path) ? name() : root.relativize(path).toString().replace('\\', '/'));
    }

    @Override
    public List<Item> children() throws IOException {
        return List.copyOf(entries());
    }

    /** The folder's entries, sorted by name. */
    List<DiskItem> entries() throws IOException {
        List<DiskItem> found = new ArrayList<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
            for (Path child : children) {
                if (!Files.exists(child, LinkOption.NOFOLLOW_LINKS)) {
                    continue; // deleted since it was listed
                }
                found.add(new DiskItem(root, child, kind(child)));
                if (found.size() > MAX_ENTRIES) {
                    throw new Refusal(Texts.of("The folder holds more than {0} files.", MAX_ENTRIES));
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        found.sort(Comparator.comparing(Item::name));
        return found;
    }

    @Override
    public byte[] bytes(int maxBytes) throws IOException {
        if (!path.toRealPath().startsWith(root)) {
            throw new Refusal(Texts.of("{0} leads out of the submission.", displayPath()));
        }
        try (InputStream in = Files.newInputStream(path, LinkOption.NOFOLLOW_LINKS)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw new Refusal(Texts.of("{0} is larger than {1}.", displayPath(), Item.formatSize(maxBytes)));
            }
            return bytes;
        }
    }
}
