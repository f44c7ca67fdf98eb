package quorumbook.repl.grading.store;

import java.time.Duration;
import java.util.Optional;

/**
 * The inputs of a run that a receipt stores, so that the run can be repeated.
 *
 * @param shape the exercise's description of the cluster
 * @param submission the text that was run, if there was one: its SHA-256 is the result's {@code submitted}
 */
public record RunInput(String shape, Optional<String> submission, Optional<Duration> timeLimit) {
    public static final RunInput NONE = new RunInput("", Optional.empty(), Optional.empty());
}
