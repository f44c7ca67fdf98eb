package quorumbook.repl.engine;

import java.util.List;
import java.util.Optional;

/**
 * Receives a running program's output, and supplies its input. The engine's threads call it while {@code evaluate}
 * waits. {@link #line} may block, and is interrupted when the program is.
 */
public interface Output {
    /** Receives text from standard output. It may be any fragment, not only whole lines. */
    void out(String text);

    /** Receives text from standard error. */
    void err(String text);

    /** Whole lines that say why a job has failed. */
    default void failure(String text) {
        err(text);
    }

    /** The stack trace of a tool's error, whose cause has been printed. */
    default void stackTrace(List<String> lines) {}

    /** Supplies the next line of the program's standard input. Empty means the end of input. */
    Optional<String> line(String prompt);

    /** Whether a person is present who can stop a program that never ends. */
    default boolean isAttended() {
        return false;
    }

    /** How many inputs the learner has entered, at the prompt or for a program. */
    default int inputCount() {
        return 0;
    }

    /** An asynchronous event, such as a watch that fired. It may come at any time. */
    void event(String sentence);

    /** An event that only reports a change of a client's connection. */
    default void connectionEvent(String sentence) {
        event(sentence);
    }
}
