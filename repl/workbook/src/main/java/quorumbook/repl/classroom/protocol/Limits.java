package quorumbook.repl.classroom.protocol;

import java.time.Duration;

/** The limits of a class. docs/teaching/classroom.md lists those that a teacher may reach. Lengths of text are in Unicode code points. */
public final class Limits {
    public static final int LEARNERS = 500;
    public static final int WRONG_JOINS_PER_MINUTE = 10;
    public static final int REQUEST_BURST = 120;
    public static final int REQUESTS_PER_SECOND = 5;
    public static final int REQUEST_BYTES = 64 * 1024;
    public static final int HELP_REQUEST_BYTES = 256 * 1024;
    public static final int RESPONSE_BYTES = 1024 * 1024;

    /** The size of the largest file that {@code grade} reads. */
    public static final int SUBMISSION_BYTES = 256 * 1024;

    public static final int STORED_BYTES_PER_LEARNER = 8 * 1024 * 1024;
    public static final int NAME_LENGTH = 60;
    public static final int MESSAGE_LENGTH = 500;
    public static final int OPEN_QUESTIONS_LENGTH = 2_000;
    public static final int PREDICTION_LENGTH = 80;
    public static final int SHARED_LINES = 40;
    public static final int SHARED_LINE_LENGTH = 200;
    public static final int SHARED_PROGRAM_LENGTH = 30_000;
    public static final int SHARED_ERRORS = 10;
    public static final int SHARED_CASE_LENGTH = 100_000;
    public static final int EXERCISES_PER_UPDATE = 50;

    /** How long the teacher's process holds a request for messages while there are none. */
    public static final Duration LONG_POLL = Duration.ofSeconds(15);

    private Limits() {}
}
