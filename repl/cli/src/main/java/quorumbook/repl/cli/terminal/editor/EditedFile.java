package quorumbook.repl.cli.terminal.editor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.slf4j.LoggerFactory;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.io.NumberedPaths;
import quorumbook.lessons.text.DecodedText;
import quorumbook.lessons.text.LimitedInput;
import quorumbook.repl.file.SavedText;

/**
 * Reads and saves the built-in editor's file, and keeps unsaved text in a recovery file. The editor sees line feeds only; the file keeps
 * its encoding and line endings.
 */
final class EditedFile {

    private final Path file;
    private final Path recovery;
    private final String lineEnd;
    private byte[] savedBytes;
    private String savedText;
    private FileTime savedTime;

    EditedFile(Path path) throws IOException {
        // A save must replace the target of a symbolic link, not the link.
        file = path.toRealPath();
        recovery = SavedText.recoveryFile(file);
        savedTime = Files.getLastModifiedTime(file);
        savedBytes = LimitedInput.read(file, DecodedText.MAX_FILE_BYTES);
        String text = SavedText.decode(savedBytes);
        lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
        savedText = text.replaceAll("\r\n?", "\n");
    }

    /** The text as it was read, or last saved. */
    String savedText() {
        return savedText;
    }

    boolean wasChangedElsewhere() throws IOException {
        return Files.exists(file) && !Arrays.equals(Files.readAllBytes(file), savedBytes);
    }

    /** Saves the text. If another program changed the file, or if the encoding has to change, first makes a backup and returns its path. */
    Optional<Path> save(String text) throws IOException {
        boolean exists = Files.exists(file);
        if (exists && !Files.isWritable(file)) {
            throw new AccessDeniedException(file.toString());
        }
        String content = (text.isEmpty() || text.endsWith("\n") ? text : text + "\n").replace("\n", lineEnd);
        Optional<byte[]> encoded = SavedText.encodeLike(savedBytes, content);
        Optional<Path> backup = wasChangedElsewhere() || (exists && encoded.isEmpty())
                ? Optional.of(Files.copy(file, nextBackup()))
                : Optional.empty();
        byte[] bytes = encoded.orElseGet(() -> content.getBytes(UTF_8));
        if (exists && Files.getFileAttributeView(file, PosixFileAttributeView.class) != null) {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
            AtomicFiles.writeOwnerOnly(file, bytes, StandardOpenOption.SYNC);
            // Some file systems have fixed permissions, and refuse to set them.
            if (!Files.getPosixFilePermissions(file).equals(permissions)) {
                Files.setPosixFilePermissions(file, permissions);
            }
        } else {
            AtomicFiles.write(file, bytes);
        }
        savedBytes = bytes;
        savedText = text;
        savedTime = Files.getLastModifiedTime(file);
        discardUnsaved();
        return backup;
    }

    /** Writes the recovery file. A failure must not interrupt typing, and the next save reports its cause. */
    void writeRecoveryFile(String text) {
        try {
            if (text.equals(savedText)) {
                Files.deleteIfExists(recovery);
            } else {
                AtomicFiles.writeOwnerOnly(recovery, text.getBytes(UTF_8));
                // The recovery file's modification time records which version of the file was edited.
                Files.setLastModifiedTime(recovery, savedTime);
            }
        } catch (IOException e) {
            LoggerFactory.getLogger(EditedFile.class).debug("The recovery file cannot be written.", e);
        }
    }

    void discardUnsaved() {
        writeRecoveryFile(savedText);
    }

    /** If the recovery file belongs to an older version of the file, renames it to a backup and returns the backup. */
    Optional<Path> backUpOutdatedRecovery() throws IOException {
        return Files.exists(recovery) && Files.getLastModifiedTime(recovery).toMillis() < savedTime.toMillis()
                ? Optional.of(Files.move(recovery, nextBackup()))
                : Optional.empty();
    }

    /** The unsaved text of an earlier edit that did not exit normally. */
    Optional<String> recoveredText() throws IOException {
        return Files.exists(recovery) ? Optional.of(new String(Files.readAllBytes(recovery), UTF_8)) : Optional.empty();
    }

    private Path nextBackup() {
        return NumberedPaths.firstFree(number -> sibling("." + number + ".bak"));
    }

    private Path sibling(String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }
}
