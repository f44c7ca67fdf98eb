package quorumbook.repl.workbook.program;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import quorumbook.labs.io.AtomicFiles;
import quorumbook.labs.io.NumberedPaths;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.workbook.program.ProgramFile.Saved;

/** A file other than an exercise's program, such as a server's configuration. Thread-safe. */
public record PlainFile(Path path) implements EditedFile {
    @Override
    public Saved read() throws IOException {
        return Saved.of(Files.exists(path) ? SavedText.read(path, ProgramFile.MAX_BYTES) : "");
    }

    @Override
    public synchronized Optional<Saved> save(String text, String baseVersion) throws IOException {
        if (!read().version().equals(baseVersion)) {
            return Optional.empty();
        }
        write(path, text);
        return Optional.of(Saved.of(text));
    }

    /** Writes the text, and keeps the encoding and line ends of an existing file. */
    static void write(Path file, String text) throws IOException {
        boolean exists = Files.exists(file);
        // Resolve symbolic links, because the learner may have linked the file into a repository.
        Path target = exists ? file.toRealPath() : file;
        Optional<byte[]> encoded = exists ? SavedText.encodeLike(Files.readAllBytes(target), text) : Optional.empty();
        AtomicFiles.writeDurably(
                target,
                encoded.filter(bytes -> bytes.length <= ProgramFile.MAX_BYTES)
                        .orElse(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Override
    public synchronized Path keepCopy(String text) throws IOException {
        Path free = NumberedPaths.firstFree(number -> path.resolveSibling(name() + "." + number));
        return AtomicFiles.write(free, text);
    }
}
