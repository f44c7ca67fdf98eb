package quorumbook.repl.classroom.protocol;

import quorumbook.labs.text.Texts;

/** The teacher's process refuses a request. The message is for the learner, and is the body of the response. */
public final class RefusedException extends RuntimeException {
    public static final int INVALID = 400;
    public static final int UNAUTHORIZED = 401;
    public static final int FORBIDDEN = 403;
    public static final int NOT_FOUND = 404;
    public static final int CLASS_FULL = 409;
    public static final int LEARNER_LEFT = 410;
    public static final int HAS_OTHER_WORK = 412;
    public static final int TOO_LARGE = 413;
    public static final int TOO_MANY_REQUESTS = 429;
    public static final int UNAVAILABLE = 503;

    private static final long serialVersionUID = 1L;
    private static final int FIRST_SERVER_ERROR = 500;

    private final int status;

    public RefusedException(int status, String reason) {
        super(reason);
        this.status = status;
    }

    /** @param limit in bytes */
    public static RefusedException tooLarge(int limit) {
        return new RefusedException(TOO_LARGE, Texts.of("It is larger than the limit of {0} KiB.", limit / 1024));
    }

    public int status() {
        return status;
    }

    public String reason() {
        return String.valueOf(getMessage());
    }

    /** Whether the same request may succeed later. */
    public boolean isTemporary() {
        return status == TOO_MANY_REQUESTS || status >= FIRST_SERVER_ERROR;
    }

    /** Whether no request with this token can succeed until the learner joins again. */
    public boolean endsMembership() {
        return status == UNAUTHORIZED || status == LEARNER_LEFT;
    }
}
