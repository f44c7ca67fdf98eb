package quorumbook.lessons;

import java.nio.file.Path;

/**
 * A mistake in a lesson's file, with its location and a suggested correction for the author.
 *
 * @param line counted from 1
 * @param description describes the mistake
 * @param correction the suggested correction
 */
public record Problem(Severity severity, Path file, int line, String description, String correction) {
    /** The command that the author should run after the correction. */
    public static final String LINT_COMMAND = "mvn -q -pl lessons test";

    /** The build fails on an error, but not on a warning. */
    public enum Severity {
        ERROR,
        WARNING
    }

    static Problem error(Path file, int line, String description, String correction) {
        return new Problem(Severity.ERROR, file, line, description, correction);
    }

    static Problem warning(Path file, int line, String description, String correction) {
        return new Problem(Severity.WARNING, file, line, description, correction);
    }

    /** Formats the problem like a compiler's message, so that an editor can jump to its line. */
    @Override
    public String toString() {
        String word = severity == Severity.ERROR ? "error" : "warning";
        return file + ":" + line + ": " + word + ": " + description + "\n    instead  " + correction + "\n    then     "
                + LINT_COMMAND;
    }
}
