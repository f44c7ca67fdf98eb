package quorumbook.repl.cli.terminal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import quorumbook.repl.file.StoredFile;

/** The file with the prompt's input history. Only its owner can read the file. It is repaired if a crash left half a UTF-8 character. */
record InputHistoryFile(Path file) {
    /** Creates or repairs the file, so that JLine can read it. */
    void prepare() throws IOException {
        if (Files.notExists(file)) {
            try {
                create();
                return;
            } catch (FileAlreadyExistsException e) {
                // Another workbook has just created the file. The two workbooks share it.
            }
        }
        byte[] bytes = StoredFile.bytes(file);
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
        } catch (CharacterCodingException e) {
            // Replace the malformed bytes, or JLine would throw an exception at the first prompt.
            Path repaired = Files.createTempFile(folder(), "typed", ".mended");
            Files.writeString(repaired, new String(bytes, StandardCharsets.UTF_8));
            Files.move(repaired, file, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private Path folder() throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        return folder == null ? file.toAbsolutePath() : folder;
    }

    private void create() throws IOException {
        Files.createDirectories(folder());
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } else {
            Files.createFile(file);
        }
    }
}
