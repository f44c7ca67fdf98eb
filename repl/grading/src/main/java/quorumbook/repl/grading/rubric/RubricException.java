package quorumbook.repl.grading.rubric;

/** Thrown for an invalid rubric. The message begins with the file and line. */
public final class RubricException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    RubricException(String message) {
        super(message);
    }
}
