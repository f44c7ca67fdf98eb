package quorumbook.labs.io;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;
import quorumbook.labs.text.Texts;

/** Logs the exceptions that may be bugs in Quorumbook, with their stack traces. */
public final class Unexpected {
    /** The system property with the path of the log. */
    public static final String LOG_PROPERTY = "quorumbook.log";

    private static final Set<List<StackTraceElement>> SEEN_IN_POLLS = ConcurrentHashMap.newKeySet();

    private Unexpected() {}

    /** Logs the failure, and returns the message for the user. */
    public static String report(Throwable failure) {
        return Texts.of("That went wrong on our side: {0}. {1}", failure, logged(failure));
    }

    /** Logs the failure, and returns the sentence that asks for a bug report. */
    public static String logged(Throwable failure) {
        log("An unexpected exception was caught.", failure);
        return Texts.of("Please report it, and attach the log {0}.", logFile());
    }

    public static String logFile() {
        return System.getProperty(LOG_PROPERTY, "workbook.log");
    }

    /** Logs at a level that {@code QUORUMBOOK_LOG} cannot turn off. */
    public static void log(String what, Throwable failure) {
        LoggerFactory.getLogger(Unexpected.class).error(what, failure);
    }

    /**
     * For an exception whose message is shown as it is. One that we threw to refuse an input needs no stack trace. One that has a
     * cause, or that the JDK or a library threw, may hide a bug.
     */
    public static void logUnlessRefusal(Throwable failure) {
        StackTraceElement[] frames = failure.getStackTrace();
        if (failure.getCause() == null
                && frames.length > 0
                && frames[0].getClassName().startsWith("quorumbook.")) {
            LoggerFactory.getLogger(Unexpected.class).debug("An operation was refused.", failure);
        } else {
            log("An operation failed.", failure);
        }
    }

    /**
     * For work that is repeated, and that fails whenever the servers do. Only the JDK's unchecked exceptions are unexpected there.
     * Each of those is logged once, so that it does not fill the log.
     */
    public static void logFailedPoll(String what, Exception failure) {
        if (failure instanceof RuntimeException
                && failure.getClass().getName().startsWith("java.")
                && SEEN_IN_POLLS.add(List.of(failure.getStackTrace()))) {
            log(what, failure);
        } else {
            LoggerFactory.getLogger(Unexpected.class).debug(what, failure);
        }
    }
}
