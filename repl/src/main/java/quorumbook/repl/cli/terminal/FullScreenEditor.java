package quorumbook.repl.cli.terminal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.jline.builtins.Nano;
import org.jline.terminal.Terminal;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.Screen.EditResult;

/** JLine's nano. */
record FullScreenEditor(Terminal terminal) {
    EditResult edit(Path file) {
        try {
            FileTime before = Files.getLastModifiedTime(file);
            Nano nano = new Nano(terminal, Path.of(""));
            nano.open(file.toString());
            nano.run();
            return Files.getLastModifiedTime(file).equals(before) ? EditResult.NOT_SAVED : EditResult.SAVED;
        } catch (IOException e) {
            throw new UncheckedIOException(Texts.of("Cannot edit {0}: {1}", file, e.getMessage()), e);
        }
    }
}
