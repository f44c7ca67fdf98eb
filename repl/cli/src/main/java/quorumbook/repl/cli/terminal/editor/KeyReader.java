package quorumbook.repl.cli.terminal.editor;

import org.jline.keymap.BindingReader;
import org.jline.reader.EndOfFileException;

/** Reads whole keystrokes, independently of {@code TERM}. JLine's key map would insert the rest of an unknown escape sequence as text. */
public record KeyReader(BindingReader reader) {
    private static final int ESCAPE = 27;
    private static final int DELETE = 127;
    private static final int REST_OF_SEQUENCE_MILLIS = 100;
    private static final String END_OF_PASTE = "\u001b[201~";

    /**
     * @param name such as {@code Left}, {@code Ctrl-S}, {@code Character} or {@code Paste}; empty for an unknown key
     * @param text what was typed or pasted
     */
    record Keystroke(String name, String text) {}

    /** @throws EndOfFileException if the terminal is closed */
    Keystroke next() {
        int first = read();
        String name = switch (first) {
            case ESCAPE -> nameOf(finishSequence(""));
            case '\r', '\n' -> "Enter";
            case '\t' -> "Tab";
            case '\b', DELETE -> "Backspace";
            default -> Character.isISOControl(first) ? "Ctrl-" + (char) (first + '@') : "Character";
        };
        return new Keystroke(
                name,
                switch (name) {
                    case "Character" -> Character.toString(first);
                    case "Paste" -> readPastedText();
                    default -> "";
                });
    }

    /** Whether a space or a tab arrives immediately. That happens when text is pasted into a terminal without bracketed paste. */
    boolean isIndentationNext() {
        int next = reader.peekCharacter(5);
        return next == ' ' || next == '\t';
    }

    /** Whether an escape sequence is incomplete. {@code sequence} is the text after the Escape character. */
    public static boolean isUnfinished(String sequence) {
        return sequence.matches("\\e*(?:[\\[O][0-?]*|\\[\\[)?");
    }

    /** Reads the rest of an escape sequence, and returns all that follows its Escape. */
    public String finishSequence(String prefix) {
        StringBuilder sequence = new StringBuilder(prefix);
        while (isUnfinished(sequence.toString()) && reader.peekCharacter(REST_OF_SEQUENCE_MILLIS) >= 0) {
            sequence.appendCodePoint(read());
        }
        return sequence.toString();
    }

    private static String nameOf(String sequence) {
        // Shift is ignored, because the editor cannot select text. Alt counts as Ctrl.
        return switch (sequence.replaceFirst("^(?:O|\\[1;2)", "[").replaceFirst("^(?:\\[1;\\d+|\\e[\\[O])", "[1;5")) {
            case "" -> "Escape";
            case "[A" -> "Up";
            case "[B" -> "Down";
            case "[C" -> "Right";
            case "[D" -> "Left";
            case "[H", "[1~", "[7~" -> "Home";
            case "[F", "[4~", "[8~" -> "End";
            case "[M" -> "Enter";
            case "[3~" -> "Delete";
            case "[5~" -> "PageUp";
            case "[6~" -> "PageDown";
            case "[1;5C", "f" -> "Ctrl-Right";
            case "[1;5D", "b" -> "Ctrl-Left";
            case "[1;5H" -> "Ctrl-Home";
            case "[1;5F" -> "Ctrl-End";
            case "[200~" -> "Paste";
            default -> "";
        };
    }

    private String readPastedText() {
        StringBuilder text = new StringBuilder();
        while (text.indexOf(END_OF_PASTE, text.length() - END_OF_PASTE.length()) < 0) {
            text.appendCodePoint(read());
        }
        return text.substring(0, text.length() - END_OF_PASTE.length()).replaceAll("[\\p{Cc}&&[^\t\r\n]]", "");
    }

    private int read() {
        int character = reader.readCharacter();
        if (character < 0) {
            throw new EndOfFileException();
        }
        return character;
    }
}
