package quorumbook.repl.attempt;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import quorumbook.labs.text.Texts;

/** Writes files for the learner, and explains why a file operation has failed. */
public final class LearnerFiles {
    private LearnerFiles() {}

    /** Writes or overwrites the file, and creates its parent folders. */
    public static void write(Path file, String text) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        Files.writeString(file, text, StandardCharsets.UTF_8);
    }

    /** A readable reason for the failure. The JDK's messages mostly contain only the file's name. */
    public static String describeFailure(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "you may not write there";
        }
        return e instanceof FileAlreadyExistsException
                ? Texts.of("{0} is a file, where a folder should be", e.getMessage())
                : String.valueOf(e.getMessage());
    }
}
