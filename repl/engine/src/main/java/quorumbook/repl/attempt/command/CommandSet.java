package quorumbook.repl.attempt.command;

import java.util.Optional;
import quorumbook.repl.attempt.AttemptSession;

/** What differs between the prompt and a submission: the session that gets the input, and the commands that may run. */
public interface CommandSet {
    /** The current session. At the prompt, a command may replace it. */
    AttemptSession session();

    /** Why the command may not run here, if it may not. */
    Optional<String> refusal(Command command);

    Reply run(Command command, CommandArguments arguments) throws Exception;

    /** Starts the saved program as a job that makes this call. Only the prompt has jobs. */
    default Reply startJob(String call) throws InterruptedException {
        throw new UnsupportedOperationException();
    }

    /** A command has changed or shown the state of the cluster, and its output is on the screen. */
    default void afterClusterCommand() {}

    /** A verdict or a hint is on the screen. */
    default void afterFeedback() {}

    /** Whether the input comes from a submission, which may not do everything that works at the prompt. */
    default boolean isSubmission() {
        return false;
    }
}
