package quorumbook.repl.workbook.program;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** A file that the live page's editor saves repeatedly, while other programs may change it too. */
public interface EditedFile {
    Path path();

    default String name() {
        return String.valueOf(path().getFileName());
    }

    ProgramFile.Saved read() throws IOException;

    /** Writes the text if the file still has {@code baseVersion}. Otherwise it writes nothing, and returns empty. */
    Optional<ProgramFile.Saved> save(String text, String baseVersion) throws IOException;

    /** Writes the text to a new numbered file beside this one, and returns that file. */
    Path keepCopy(String text) throws IOException;
}
