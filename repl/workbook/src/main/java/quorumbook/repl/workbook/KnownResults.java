package quorumbook.repl.workbook;

import java.util.List;
import java.util.Map;
import quorumbook.labs.Attempt;
import quorumbook.labs.Report;
import quorumbook.labs.history.Event;
import quorumbook.labs.io.Unexpected;
import quorumbook.repl.attempt.GivenValues;

/** Detects that a learner at the prompt has already seen the result of a question, so that their answer is no longer a prediction. */
final class KnownResults {
    private KnownResults() {}

    /** Marks a question's result as known if the input is the lesson's example that runs the experiment for that question. */
    static void afterInput(Attempt attempt, Reading reading, String input) {
        Map<String, String> values = attempt.given().values();
        String typed = GivenValues.expand(input, values).replaceAll("\\s+", " ");
        reading.experiments().forEach((question, example) -> {
            if (example.replaceAll("\\s+", " ").equals(typed.replaceFirst(";$", ""))) {
                attempt.resultIsKnown(question);
            }
        });
    }

    /**
     * Marks the result as known if the servers' state shows that the learner has already run the experiment. If that cannot be determined,
     * the answer counts as a prediction.
     */
    static void beforeAnswer(Attempt attempt, String question) throws InterruptedException {
        try {
            if (attempt.lab().isExperimentDone(attempt.bench(), question)) {
                attempt.resultIsKnown(question);
            }
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            Unexpected.logFailedPoll("cannot tell whether the experiment is done", e);
        }
    }

    /**
     * If a check has reported a wrong prediction for a question that cannot be answered again, marks as known the results of all such
     * questions that were answered.
     */
    static void afterCheck(Attempt attempt, Report report) {
        List<Event> evidence = report.judged().stream()
                .flatMap(judged -> report.evidence(judged).stream())
                .toList();
        if (evidence.stream()
                .anyMatch(event -> event instanceof Event.Predicted wrong
                        && attempt.lockedIn(wrong.question()).isPresent()
                        && !attempt.lab().canBeAnsweredAgain(wrong.question()))) {
            attempt.lab().questions().keySet().stream()
                    .filter(question -> attempt.lockedIn(question).isPresent())
                    .filter(question -> !attempt.lab().canBeAnsweredAgain(question))
                    .forEach(attempt::resultIsKnown);
        }
    }
}
