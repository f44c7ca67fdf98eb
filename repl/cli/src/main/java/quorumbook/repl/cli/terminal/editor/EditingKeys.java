package quorumbook.repl.cli.terminal.editor;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import quorumbook.repl.cli.terminal.editor.CodeNano.CodeBuffer;
import quorumbook.repl.cli.terminal.editor.CodeNano.Snapshot;
import quorumbook.repl.cli.terminal.editor.KeyReader.Keystroke;

/**
 * Handles the keys that move the cursor or change the text. This class implements undo, which nano lacks, and cutting, because nano cannot
 * cut a file's only line.
 */
final class EditingKeys {
    private static final int INDENT = 4;
    private static final int UNDO_STEPS = 500;

    private final CodeBuffer code;
    private final KeyReader keys;
    private final Deque<Snapshot> undo = new ArrayDeque<>();
    private final List<String> cutLines = new ArrayList<>();
    private Keystroke previousKey = new Keystroke("", "");

    EditingKeys(CodeBuffer code, KeyReader keys) {
        this.code = code;
        this.keys = keys;
    }

    /** Applies the key, and returns whether the text has changed. */
    boolean press(Keystroke key) {
        Snapshot before = code.snapshot();
        apply(key);
        boolean changed = !before.lines().equals(code.getLines());
        boolean continuesWord = key.text().matches("\\w") && previousKey.text().matches("\\w");
        if (changed && !continuesWord && !key.name().equals("Ctrl-Z")) {
            addUndoStep(before);
        }
        previousKey = key;
        return changed;
    }

    private void addUndoStep(Snapshot before) {
        undo.push(before);
        if (undo.size() > UNDO_STEPS) {
            undo.removeLast();
        }
    }

    private void apply(Keystroke key) {
        switch (key.name()) {
            case "Character" -> type(key.text());
            case "Paste" -> code.insert(key.text());
            case "Enter" ->
                code.insert("\n" + " ".repeat(keys.isIndentationNext() ? 0 : indentAfter(code.beforeCursor())));
            case "Tab" -> code.insert(" ".repeat(INDENT - code.cursor() % INDENT));
            case "Backspace" -> code.backspace(1);
            case "Delete", "Ctrl-D" -> code.delete(1);
            case "Ctrl-K" -> cutLine();
            case "Ctrl-U" -> {
                code.beginningOfLine();
                cutLines.forEach(line -> code.insert(line + "\n"));
            }
            case "Ctrl-Z" -> code.restore(undo.isEmpty() ? code.snapshot() : undo.pop());
            case "Up", "Ctrl-P" -> code.moveUp(1);
            case "Down", "Ctrl-N" -> code.moveDown(1);
            case "Left" -> code.moveLeft(1);
            case "Right" -> code.moveRight(1);
            case "Ctrl-Left" -> code.prevWord();
            case "Ctrl-Right" -> code.nextWord();
            case "Home", "Ctrl-A" -> code.moveRight(0, true);
            case "End", "Ctrl-E" -> code.endOfLine();
            case "PageUp", "Ctrl-Y" -> code.prevPage();
            case "PageDown", "Ctrl-V" -> code.nextPage();
            case "Ctrl-Home" -> code.gotoLine(0, 0);
            case "Ctrl-End" -> code.moveDown(code.text().length());
            default -> {}
        }
    }

    /** Inserts a character. A closing brace removes one level of indentation, unless the user has changed the line's indentation. */
    private void type(String character) {
        if (character.equals("}") && code.getLine() > 0) {
            int automaticIndent = indentAfter(code.expandTabs(code.getLines().get(code.getLine() - 1)));
            if (code.beforeCursor().equals(" ".repeat(automaticIndent))) {
                code.backspace(Math.min(INDENT, code.cursor()));
            }
        }
        code.insert(character);
    }

    private static int indentAfter(String line) {
        return line.length()
                - line.stripLeading().length()
                + (line.stripTrailing().endsWith("{") ? INDENT : 0);
    }

    /** Cuts the cursor's line. Lines that are cut one after the other are pasted together. */
    private void cutLine() {
        List<String> lines = new ArrayList<>(code.getLines());
        int line = code.getLine();
        boolean isLast = line == lines.size() - 1;
        if (isLast && lines.get(line).isEmpty()) {
            return;
        }
        if (!previousKey.name().equals("Ctrl-K")) {
            cutLines.clear();
        }
        cutLines.add(isLast ? lines.set(line, "") : lines.remove(line));
        code.restore(new Snapshot(lines, line, 0, code.getFirstLineToDisplay()));
    }
}
