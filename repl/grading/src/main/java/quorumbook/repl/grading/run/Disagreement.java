package quorumbook.repl.grading.run;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.labs.ExtendedCheck;
import quorumbook.labs.Report;
import quorumbook.repl.attempt.PromptVerdict;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;

/** How the grader's result differs from the verdict that the learner saw at the prompt. The optional extended check is not compared. */
public enum Disagreement {
    LOST_PASS("This work passed /check at the prompt, and fails in the grader. Ask your teacher to look at it."),
    WORSE("Some checks that passed at the prompt fail in the grader. Ask your teacher to look at it."),
    BETTER("Some checks that failed at the prompt pass in the grader. The grader's result counts.");

    private final String note;

    Disagreement(String note) {
        this.note = note;
    }

    /** The explanation that the learner sees. */
    public String note() {
        return note;
    }

    public static Optional<Disagreement> of(String submission, AttemptResult result) {
        return of(
                submission,
                result.checks().stream()
                        .collect(Collectors.toMap(CheckResult::id, CheckResult::verdict, (one, other) -> one)));
    }

    public static Optional<Disagreement> of(String submission, Report report) {
        return of(
                submission,
                report.judged().stream()
                        .collect(Collectors.toMap(
                                each -> each.check().id(),
                                each -> Outcome.valueOf(each.verdict().outcome().name()),
                                (one, other) -> one)));
    }

    private static Optional<Disagreement> of(String submission, Map<String, Outcome> checks) {
        List<Outcome> ordinary = checks.entrySet().stream()
                .filter(check -> !check.getKey().equals(ExtendedCheck.ID))
                .map(Map.Entry::getValue)
                .distinct()
                .toList();
        return PromptVerdict.readFrom(submission).flatMap(promptVerdict -> {
            if (promptVerdict.isSolved()) {
                return Optional.of(LOST_PASS).filter(any -> ordinary.contains(Outcome.FAIL));
            }
            if (promptVerdict.passed().stream().anyMatch(id -> checks.get(id) == Outcome.FAIL)) {
                return Optional.of(WORSE);
            }
            boolean isBetter = ordinary.equals(List.of(Outcome.PASS))
                    || promptVerdict.failed().stream().anyMatch(id -> checks.get(id) == Outcome.PASS);
            return Optional.of(BETTER).filter(any -> isBetter);
        });
    }

    /** If the verdicts differ, a message that quotes the first input that failed only in the grader. */
    public static Optional<String> firstFailure(String submission, RunEvidence evidence) {
        return of(submission, evidence.report())
                .flatMap(any -> evidence.failed().values().stream().findFirst())
                .map(LimitNotes::firstFailure);
    }
}
