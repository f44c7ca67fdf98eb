package quorumbook.repl.workbook.web;

import java.util.List;
import java.util.Optional;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.ComparedReport;
import quorumbook.repl.page.failure.FailedCheck;
import quorumbook.repl.workbook.program.LearnerProgram;

/**
 * The data for the live page's panel that shows the running check, or else the last check.
 *
 * @param passed the claims that the running check has passed so far
 * @param result empty until the first check has ended
 * @param isOlder whether the result is outdated: another check has begun, the program has changed, or the learner has used the cluster
 * @param entry the id of the entry in the page's transcript that has the result
 */
public record CheckPanel(
        List<String> passed,
        Optional<CheckView> result,
        boolean isOlder,
        long entry,
        boolean hasExtended,
        Optional<String> repairAdvice) {
    static CheckPanel of(
            WorkbookMonitor monitor, AttemptSession session, PagePrompt prompt, PromptView inputs, List<Frame> frames) {
        Optional<FailedCheck> failedCheck =
                monitor.failure().map(shown -> shown.page().check());
        Optional<ComparedReport> last = session.lastResult();
        boolean wasEdited = monitor.workbook()
                .openProgram()
                .filter(LearnerProgram::wasEditedSinceCheck)
                .isPresent();
        QuestionNames names = QuestionNames.of(monitor.workbook().lesson().content());
        long entry = last.map(ComparedReport::report).map(prompt::entryOf).orElse(-1L);
        boolean isLatestReport = session.latestReport().equals(last.map(ComparedReport::report));
        return new CheckPanel(
                monitor.passedClaims(),
                last.map(result -> CheckView.of(result, frames, monitor.lastCheckEnd(), failedCheck, names)),
                monitor.isChecking() || wasEdited || !isLatestReport || inputs.hasActionAfter(entry),
                entry,
                session.lab().extendedCheck().isPresent()
                        && last.filter(result -> result.report().isSolved()).isPresent(),
                monitor.workbook().lesson().repairAdvice());
    }

    /** The result to list in the panel. A pass is not listed: it stays in the transcript, with the experiment's measurements. */
    public Optional<CheckView> listed() {
        return result.filter(check -> !check.outcome().equals("pass"));
    }

    /** Whether the page shows the list of claims instead of the output of {@code candidate}. */
    public boolean replaces(Transcript.Entry candidate) {
        return candidate.id() == entry && listed().isPresent();
    }
}
