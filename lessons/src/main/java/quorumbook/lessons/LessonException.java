package quorumbook.lessons;

/** The course's text is missing or invalid. The message says where, and what to do. This is never the learner's fault. */
public final class LessonException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public LessonException(String message) {
        super(message);
    }

    public LessonException(String message, Throwable cause) {
        super(message, cause);
    }
}
