package quorumbook.repl.attempt;

import quorumbook.labs.Attempt;
import quorumbook.labs.Report;

/** Follows one {@link AttemptSession}, on the thread that runs its input. The grader needs none. */
public interface SessionListener {
    SessionListener NONE = new SessionListener() {};

    /**
     * The session is about to take the cluster from the host's current session.
     *
     * @throws StartDeclinedException to keep the current session
     */
    default void beforeStart() {}

    /** The interpreters are about to be used. Is called for every use. */
    default void beforeUse() {}

    default void inputRecorded() {}

    default void javaEvaluated(String source) {}

    default void beforePrediction(Attempt attempt, String question) throws InterruptedException {}

    default void predicted(String question, String answer) {}

    default void checked(Report report) {}

    default void inputEnded() {}
}
