package quorumbook.repl.cli.terminal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.jline.builtins.Nano;
import org.jline.terminal.Terminal;
import quorumbook.labs.text.Texts;

/** JLine's nano on a text of ours; it only knows files. */
record FullScreenEditor(Terminal terminal) {
    private static final FileTime NEVER = FileTime.fromMillis(0);

    /** The text as the person saved it; empty if it was left without saving. */
    Optional<String> edit(String name, String text) {
        try {
            Path folder = Files.createTempDirectory("quorumbook");
            Path file = folder.resolve(name.replaceAll("[^\\w.-]", "_"));
            try {
                Files.writeString(file, text);
                Files.setLastModifiedTime(file, NEVER);
                Nano nano = new Nano(terminal, folder);
                nano.title = name;
                nano.open(file.getFileName().toString());
                nano.run();
                return Files.getLastModifiedTime(file).equals(NEVER)
                        ? Optional.empty()
                        : Optional.of(Files.readString(file));
            } finally {
                Files.deleteIfExists(file);
                Files.deleteIfExists(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(Texts.of("Cannot edit {0}: {1}", name, e.getMessage()), e);
        }
    }
}
