package quorumbook.repl.cli.terminal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.Terminal.SignalHandler;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.text.Texts;
import quorumbook.repl.cli.terminal.editor.BuiltInEditor;
import quorumbook.repl.cli.terminal.editor.ExternalEditor;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Screen.EditResult;
import quorumbook.repl.page.look.DisplayMode;

/**
 * Runs the user's external editor in the terminal, or the built-in editor if no external editor is configured or it does not start.
 *
 * @param original the terminal's settings before the workbook switched to raw mode
 */
record Editors(Terminal terminal, Attributes original, DisplayMode displayMode, Optional<ExternalEditor> external) {
    /** How long to wait for JLine's last poll of the keyboard to end. Each poll takes 100 ms. */
    private static final Duration LAST_POLL_WAIT = Duration.ofMillis(250);

    EditResult edit(Path file, int line, List<Screen.LineNote> notes, Consumer<String> showMessage) {
        try {
            Optional<EditResult> result =
                    external.isPresent() ? run(external.get(), file, line, showMessage) : Optional.empty();
            if (result.isPresent()) {
                return result.get();
            }
            // A serial line, or a container that has just started, may report a window without rows.
            boolean canShow = displayMode.redrawing() == DisplayMode.Redrawing.IN_PLACE
                    && terminal.getRows() > 3
                    && terminal.getColumns() > 20;
            return canShow ? BuiltInEditor.edit(terminal, displayMode, file, line, notes) : EditResult.NO_EDITOR;
        } catch (IOException e) {
            throw new UncheckedIOException(Texts.of("Cannot edit {0}: {1}", file, e.getMessage()), e);
        }
    }

    private Optional<EditResult> run(ExternalEditor editor, Path file, int line, Consumer<String> showMessage)
            throws IOException {
        stopReading();
        Attributes raw = terminal.getAttributes();
        SignalHandler onInterrupt = terminal.handle(Signal.INT, signal -> {});
        terminal.setAttributes(original);
        try {
            return editor.edit(file, line, showMessage);
        } finally {
            terminal.setAttributes(raw);
            terminal.handle(Signal.INT, onInterrupt);
        }
    }

    /**
     * Stops JLine's reader thread with a read that times out. After an interrupted read, that thread keeps reading and would take a byte of
     * the editor's input.
     */
    private void stopReading() throws IOException {
        terminal.reader().peek(1);
        try {
            Eventually.pause(LAST_POLL_WAIT, "JLine's thread finishes its current poll of the keyboard");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
