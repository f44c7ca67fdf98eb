package quorumbook.repl.attempt.command;

import java.nio.file.Path;
import java.util.List;
import quorumbook.repl.file.SavedText;

/**
 * What stands behind a command's name.
 *
 * @param text all of it, as typed, without blanks around it
 */
public record Words(String text) {
    public Words {
        text = text.strip();
    }

    public List<String> all() {
        return text.isEmpty() ? List.of() : List.of(text.split("\\s+"));
    }

    public boolean isEmpty() {
        return text.isEmpty();
    }

    /** All of it as the name of a file or folder; quotation marks around it and {@code ~} mean what they do in a shell. */
    public Path path() {
        boolean isQuoted = text.length() > 2 && text.startsWith("\"") && text.endsWith("\"");
        return SavedText.path(isQuoted ? text.substring(1, text.length() - 1) : text);
    }

    /** The first word, and everything behind it as typed. */
    public String first() {
        return isEmpty() ? "" : all().get(0);
    }

    /** Everything behind the first word, as typed. */
    public String rest() {
        return text.substring(first().length()).strip();
    }
}
