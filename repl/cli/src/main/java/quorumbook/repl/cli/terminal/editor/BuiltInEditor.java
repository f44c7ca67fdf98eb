package quorumbook.repl.cli.terminal.editor;

import java.io.IOError;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jline.keymap.KeyMap;
import org.jline.reader.EndOfFileException;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStyle;
import org.slf4j.LoggerFactory;
import quorumbook.labs.text.Texts;
import quorumbook.repl.cli.terminal.editor.KeyReader.Keystroke;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Screen.EditResult;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.look.Columns;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.PageWriter;

/**
 * JLine's nano editor, with replacements for its saving, questions and footer. Nano's own code for these is private and English only, and
 * its save changes line endings.
 */
public final class BuiltInEditor extends CodeNano {
    /** Nano has no operation that only repaints. Requesting suggestions has that effect, because there are never any. */
    private static final Operation REPAINT = Operation.LSP_SUGGESTION;

    /** Rows for the title, the footer, and a few lines below the cursor. */
    private static final int RESERVED_ROWS = 7;

    private final EditedFile file;
    private final int firstLine;
    private final List<Screen.LineNote> notes;
    private final DisplayMode displayMode;
    private final KeyReader reader = new KeyReader(bindingReader);
    private final EditingKeys editingKeys = new EditingKeys(code, reader);
    private Mode mode = Mode.EDIT;
    private boolean leavesAfterSave;
    private String notice = "";
    private String searchInput = "";
    private EditResult result = EditResult.NOT_SAVED;

    private enum Mode {
        EDIT,
        FIND,
        CONFIRM_EXIT,
        CONFIRM_REPLACE
    }

    private BuiltInEditor(
            Terminal terminal,
            DisplayMode displayMode,
            String name,
            EditedFile file,
            int line,
            List<Screen.LineNote> notes)
            throws IOException {
        super(terminal, name);
        this.file = file;
        this.displayMode = displayMode;
        this.notes = notes;
        firstLine = line;
        highlight = displayMode.colours() == DisplayMode.Colours.ON;
        // The key map is the only place where nano's loop lets a subclass handle a key.
        keys = new KeyMap<>() {
            @Override
            public Operation getBound(CharSequence unused, int[] remaining) {
                remaining[0] = 0;
                return press(reader.next());
            }
        };
    }

    /**
     * Edits the file until the user leaves the editor.
     *
     * @param line where the cursor starts, counted from 1
     * @param notes messages about lines of the file, which are shown in the footer
     */
    public static EditResult edit(
            Terminal terminal, DisplayMode displayMode, Path path, int line, List<Screen.LineNote> notes)
            throws IOException {
        BuiltInEditor editor = new BuiltInEditor(
                terminal, displayMode, String.valueOf(path.getFileName()), new EditedFile(path), line, notes);
        terminal.writer().write(LineReaderImpl.BRACKETED_PASTE_ON);
        try {
            editor.run();
        } catch (EndOfFileException | IOError e) {
            LoggerFactory.getLogger(BuiltInEditor.class).debug("The terminal was closed.", e);
            // The user has not finished, so the caller must neither run the file nor remove it.
            return EditResult.STILL_OPEN;
        } finally {
            terminal.writer().write(LineReaderImpl.BRACKETED_PASTE_OFF);
            terminal.flush();
        }
        return editor.result;
    }

    @Override
    void load() throws IOException {
        file.backUpOutdatedRecovery()
                .ifPresent(backup -> notice = Texts.of("The unsaved text of an earlier edit is in {0}.", backup));
        Optional<String> recovered = file.recoveredText();
        if (recovered.isPresent()) {
            notice = Texts.of("Your unsaved text was restored. To discard it, exit without saving.");
            code.setDirty(true);
        }
        List<String> lines = List.of(recovered.orElse(file.savedText()).split("\n", -1));
        int line = Math.max(0, Math.min(firstLine, lines.size()) - 1);
        String text = code.expandTabs(lines.get(line));
        int top =
                Math.max(0, line - (size.getRows() - RESERVED_ROWS - noteRows().size()));
        code.restore(
                new Snapshot(lines, line, text.length() - text.stripLeading().length(), top));
    }

    private synchronized Operation press(Keystroke key) {
        notice = "";
        if (key.name().equals("Ctrl-C") || key.name().equals("Escape")) {
            notice = mode == Mode.EDIT ? Texts.of("Ctrl-X leaves the editor.") : "";
            mode = Mode.EDIT;
        }
        Operation next = switch (mode) {
            case EDIT -> handleEditKey(key);
            case FIND -> handleFindKey(key);
            case CONFIRM_EXIT, CONFIRM_REPLACE -> handleConfirmationKey(key);
        };
        // Nano puts the cursor after editMessage, and counts each character as one column. So pass spaces as wide as
        // the status.
        editMessage = mode == Mode.EDIT
                ? null
                : " ".repeat(Math.min(size.getColumns() - 1, Columns.of(displayMode.displayText(status()))));
        return next;
    }

    private Operation handleEditKey(Keystroke key) {
        switch (key.name()) {
            case "Ctrl-S", "Ctrl-O" -> {
                leavesAfterSave = false;
                return saveFile();
            }
            case "Ctrl-X", "Ctrl-Q" -> {
                if (!code.isDirty()) {
                    return Operation.QUIT;
                }
                leavesAfterSave = true;
                mode = Mode.CONFIRM_EXIT;
            }
            case "Ctrl-F", "Ctrl-W" -> {
                searchInput = "";
                mode = Mode.FIND;
            }
            case "Ctrl-L" -> {
                return Operation.CLEAR_SCREEN;
            }
            default -> {
                if (editingKeys.press(key)) {
                    file.writeRecoveryFile(code.text());
                    code.afterChange();
                }
                code.setDirty(!code.text().equals(file.savedText()));
            }
        }
        return REPAINT;
    }

    /** Handles a key while the user types a search term. Enter without a term repeats the last search. */
    private Operation handleFindKey(Keystroke key) {
        if (!key.name().equals("Enter")) {
            searchInput = key.name().equals("Backspace")
                    ? searchInput.replaceFirst(".$", "")
                    : searchInput + key.text().replaceAll("\\R", "");
            return REPAINT;
        }
        mode = Mode.EDIT;
        searchTerm = searchInput.isEmpty() ? searchTerm : searchInput;
        if (searchTerm != null && !code.text().toLowerCase(Locale.ROOT).contains(searchTerm.toLowerCase(Locale.ROOT))) {
            notice = Texts.of("The file does not contain \"{0}\".", searchTerm);
        }
        return Operation.NEXT_SEARCH;
    }

    private Operation handleConfirmationKey(Keystroke key) {
        if (key.text().equalsIgnoreCase("y")
                || (mode == Mode.CONFIRM_EXIT && key.name().matches("Enter|Ctrl-S"))) {
            return saveFile();
        }
        if (key.text().equalsIgnoreCase("n")) {
            if (mode == Mode.CONFIRM_EXIT) {
                file.discardUnsaved();
                code.setDirty(false);
                return Operation.QUIT;
            }
            mode = Mode.EDIT;
        }
        return REPAINT;
    }

    private Operation saveFile() {
        boolean mayReplace = mode == Mode.CONFIRM_REPLACE;
        mode = Mode.EDIT;
        try {
            if (!mayReplace && file.wasChangedElsewhere()) {
                mode = Mode.CONFIRM_REPLACE;
                return REPAINT;
            }
            Optional<Path> backup = file.save(code.text());
            code.setDirty(false);
            result = EditResult.SAVED;
            notice = backup.map(path -> Texts.of("Saved. The previous version is in {0}.", path))
                    .orElse(Texts.of("Saved. Ctrl-X returns to the prompt."));
            return leavesAfterSave && backup.isEmpty() ? Operation.QUIT : REPAINT;
        } catch (IOException e) {
            notice = saveCopy(e);
            return REPAINT;
        }
    }

    /** Saves the text to a temporary file, as the user may have to leave the editor to fix the failure. Returns the message to show. */
    private String saveCopy(IOException failure) {
        String reason = failure instanceof AccessDeniedException ? Texts.of("permission denied") : failure.getMessage();
        try {
            Path copy = Files.writeString(Files.createTempFile("unsaved-", "-" + code.getFile()), code.text());
            return Texts.of("The file was not saved ({0}). A copy of your text is in {1}.", reason, copy);
        } catch (IOException e) {
            return Texts.of(
                    "The file was not saved ({0}). Keep the editor open, fix that, and press Ctrl-S again.", reason);
        }
    }

    private String status() {
        return switch (mode) {
            case EDIT -> notice;
            case FIND -> Texts.of("Find: {0}", searchInput);
            case CONFIRM_EXIT -> Texts.of("Save your changes?");
            case CONFIRM_REPLACE -> Texts.of("Another program has changed this file. Replace it, and keep a backup?");
        };
    }

    @Override
    protected List<AttributedString> computeFooter() {
        String shortcuts = switch (mode) {
            case EDIT -> Texts.of("Ctrl +  S Save   X Exit   Z Undo   K Cut line   U Paste line   F Find");
            case FIND -> Texts.of("Enter Find next   Esc Cancel");
            case CONFIRM_EXIT, CONFIRM_REPLACE -> Texts.of("Y Yes   N No   Esc Cancel");
        };
        int width = size.getColumns() - 1;
        List<AttributedString> footer = new ArrayList<>();
        // Nano loops for ever if the footer leaves no row for the text.
        new PageWriter(displayMode)
                .rows(Page.of(Span.plain(status())), width).stream()
                        .limit(size.getRows() / 4)
                        .forEach(row -> footer.add(new AttributedString(row.text() + "\n", AttributedStyle.BOLD)));
        footer.addAll(noteRows());
        footer.add(new AttributedString(
                Columns.cut(" " + displayMode.displayText(shortcuts) + " ".repeat(width), width, ""),
                AttributedStyle.INVERSE));
        return footer;
    }

    /** The footer's rows for {@link #notes}. The note nearest to the cursor comes first, in case not all notes fit. */
    private List<AttributedString> noteRows() {
        return notes.stream()
                .sorted(Comparator.comparingInt(note -> Math.abs(note.line() - 1 - code.getLine())))
                .flatMap(note -> new PageWriter(displayMode)
                        .rows(Page.of(Span.plain(note.text())), size.getColumns() - 1).stream())
                .limit(size.getRows() / 5)
                .map(row -> new AttributedString(row.text() + "\n", AttributedStyle.BOLD))
                .toList();
    }
}
