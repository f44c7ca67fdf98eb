package quorumbook.answers;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import quorumbook.labs.Lab;
import quorumbook.labs.PartialShare;
import quorumbook.labs.Report;
import quorumbook.labs.ScoringRun;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.RequiredMethods;
import quorumbook.repl.proof.Answer;

/** Continues a typed exercise's recording with a scoring run. That needs no servers, except for a second trial, which {@link PointsIT} has. */
final class RecordedPoints {
    private RecordedPoints() {}

    static List<Answer> typedAnswers() {
        return Answers.selectedLabs().stream()
                .filter(lab -> RequiredMethods.of(lab).isEmpty())
                .flatMap(lab -> Answers.of(lab).stream())
                .toList();
    }

    static History history(Answer answer) throws IOException {
        return Answers.recording(answer).run().history();
    }

    static History withScoringRun(History trial) {
        return ScoringRun.appended(trial, List.of(ScoringRun.BEGUN.event(Instant.EPOCH, true)));
    }

    /** Out of 10, without a rubric. */
    static double of(Lab lab, History trial) {
        Report scored = Report.of(lab, withScoringRun(trial));
        ScoringRun run = lab.scoringRun().orElseThrow();
        Map<String, PartialShare> partial = run.partialShares(scored);
        double earned = 0;
        for (Report.Judged each : scored.judged()) {
            int shares = run.shares(each.check());
            if (each.check().isSafety() && shares == 0 && each.verdict() instanceof Verdict.Fail) {
                return 0;
            }
            PartialShare part = partial.getOrDefault(each.check().id(), new PartialShare(0, 1, false));
            earned += each.verdict() instanceof Verdict.Pass ? shares : (double) shares * part.right() / part.of();
        }
        return 10 * earned / lab.checks().stream().mapToInt(run::shares).sum();
    }

    static History withAnswer(History history, String question, String answer) {
        return new History(
                history.given(),
                history.events().stream()
                        .map(event -> event instanceof Event.Predicted old
                                        && old.question().equals(question)
                                ? new Event.Predicted(old.at(), question, answer, old.situation())
                                : event)
                        .toList());
    }
}
