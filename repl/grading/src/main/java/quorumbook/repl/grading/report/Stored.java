package quorumbook.repl.grading.report;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Headline;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.page.failure.FailedCheck;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.failure.SourceFile;

/**
 * The parts of a result's receipt that a learner's page shows. A text needs its message template to be translated. Stored texts have lost
 * their templates, and this record restores them.
 *
 * @param translatable maps a stored check to the same check with texts that have their templates
 * @param translatableNote restores the template of a message about an exceeded limit or a refused file
 * @param currentReport the report from judging the history again with the current version, if a check has failed
 */
public record Stored(
        Optional<History> history,
        Optional<String> submission,
        Map<CheckResult, CheckResult> translatable,
        UnaryOperator<String> translatableNote,
        Optional<Report> currentReport) {
    public static final Stored NOTHING = new Stored(Optional.empty(), Optional.empty());

    public Stored(Optional<History> history, Optional<String> submission) {
        this(history, submission, Map.of(), UnaryOperator.identity(), Optional.empty());
    }

    /**
     * The matching check in {@code translatable}, even if this version has reworded one of its texts; otherwise the check as it was stored.
     */
    public static CheckResult withTemplates(CheckResult check, Map<CheckResult, CheckResult> translatable) {
        return translatable.values().stream()
                .filter(current -> current.id().equals(check.id()) && current.verdict() == check.verdict())
                .filter(current -> check.verdict() == Outcome.FAIL
                        ? isSameFailure(check, current.expected(), current.actual(), current.events())
                        : check.verdict() == Outcome.SKIPPED || current.why().equals(check.why()))
                .findFirst()
                .orElse(check);
    }

    /** The result's checks, in translatable form. */
    List<CheckResult> checksOf(AttemptResult result) {
        return result.checks().stream()
                .map(check -> withTemplates(check, translatable))
                .toList();
    }

    /** The translatable texts that the class's page may quote. */
    Stream<String> translatableTexts(AttemptResult result) {
        return Stream.concat(
                result.trouble().map(translatableNote).stream(),
                translatable.values().stream()
                        .flatMap(check -> Stream.of(check.claim(), check.expected(), check.actual(), check.why())));
    }

    /**
     * The headline of a failed check. Falls back to a generic headline unless the current version finds the same failure in the history.
     */
    public Headline headline(CheckResult check) {
        return currentReport
                .flatMap(report -> report.judged().stream()
                        .filter(each -> each.check().id().equals(check.id())
                                && each.verdict() instanceof Verdict.Fail current
                                && isSameFailure(check, current.expected(), current.actual(), current.events()))
                        .findFirst()
                        .map(each -> Headline.of(report, each)))
                .orElseGet(() -> Headline.neutral(check.claim()));
    }

    private static boolean isSameFailure(CheckResult check, String expected, String actual, List<Integer> events) {
        return events.equals(check.events()) && (expected.equals(check.expected()) || actual.equals(check.actual()));
    }

    /** The page that shows the failure step by step. Empty unless the check failed during the steps of a learner's program. */
    public Optional<FailurePage> failurePage(String exercise, CheckResult check) {
        FailedCheck failed = new FailedCheck(headline(check).text(), check.expected(), check.actual(), check.events());
        return history.filter(any -> check.verdict() == Outcome.FAIL)
                .flatMap(each -> FailurePage.of(exercise, each, failed, SourceFile.of("", submission.orElse(""))));
    }
}
