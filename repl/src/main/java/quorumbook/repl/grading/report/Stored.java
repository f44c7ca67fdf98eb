package quorumbook.repl.grading.report;

import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import quorumbook.labs.history.History;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.page.failure.FailedCheck;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.failure.SourceFile;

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

    /** Empty unless the check has failed at steps of a program. */
    public Optional<FailurePage> failurePage(String exercise, CheckResult check) {
        FailedCheck failed = new FailedCheck(check.claim(), check.expected(), check.actual(), check.events());
        return history.filter(any -> check.verdict() == Outcome.FAIL)
                .flatMap(each -> FailurePage.of(exercise, each, failed, SourceFile.of("", submission.orElse(""))));
    }
}
