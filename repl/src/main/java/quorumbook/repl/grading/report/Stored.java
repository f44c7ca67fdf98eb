package quorumbook.repl.grading.report;

import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import quorumbook.labs.history.History;
import quorumbook.repl.grading.result.CheckResult;

/**
 * What a learner's page shows from the receipt of a result.
 *
 * @param translatable for a stored check, the same one with texts that have their templates
 * @param translatableLimit does the same for the note of a limit
 */
public record Stored(
        Optional<History> history,
        Optional<String> submission,
        Map<CheckResult, CheckResult> translatable,
        UnaryOperator<String> translatableLimit) {
    public static final Stored NOTHING = new Stored(Optional.empty(), Optional.empty());

    public Stored(Optional<History> history, Optional<String> submission) {
        this(history, submission, Map.of(), UnaryOperator.identity());
    }
}
