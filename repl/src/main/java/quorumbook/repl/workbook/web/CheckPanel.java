package quorumbook.repl.workbook.web;

import java.util.List;
import java.util.Optional;

/**
 * The check that is running, or else the last one.
 *
 * @param passed the claims that the running check has passed so far
 * @param result empty while a check runs, and if the last one ended without a report
 * @param output what {@code /check} has shown at the prompt
 */
public record CheckPanel(boolean isRunning, List<String> passed, Optional<CheckView> result, List<OutputLine> output) {
    static CheckPanel of(WorkbookMonitor monitor, Outputs outputs, List<Frame> frames) {
        boolean isRunning = monitor.isChecking() || outputs.isRunning(Outputs.CHECK);
        Optional<String> withCase =
                monitor.failure().map(shown -> shown.page().check().headline());
        return new CheckPanel(
                isRunning,
                monitor.passedClaims(),
                monitor.workbook()
                        .session()
                        .latestReport()
                        .filter(any -> !isRunning && !outputs.checkHadNoReport())
                        .map(report -> CheckView.of(report, frames, monitor.lastCheckEnd(), withCase)),
                outputs.of(Outputs.CHECK).orElse(List.of()));
    }

    public boolean isSolved() {
        return result.filter(check -> check.outcome().equals("pass")).isPresent();
    }

    public boolean isEmpty() {
        return !isRunning && result.isEmpty() && output.isEmpty();
    }
}
