package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import quorumbook.labs.Report;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kafka.acks.Acks;
import quorumbook.repl.attempt.command.Measurements;
import quorumbook.repl.attempt.command.Timelines;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.timeline.ClaimViolation;
import quorumbook.repl.page.timeline.LanePage;
import quorumbook.repl.page.timeline.Timeline;
import quorumbook.repl.proof.Answer;

/** What a learner is shown after recorded checks of kafka/acks. */
class AcksFeedbackTest {
    private final Acks lab = new Acks();

    @Test
    void aRightAndAWrongPredictionBothHaveTheirResult() throws IOException {
        assertThat(Measurements.resultOf(lab, "acks-all", report("answer")).orElseThrow())
                .matches("with acks=all, 0 of .*; [1-9]\\d+ more were never acknowledged, because .*");
        Report wrong = report("believes-that-one-is-safe");
        assertThat(Measurements.resultOf(lab, "acks-1", wrong).orElseThrow()).startsWith("with acks=1");
        assertThat(wrong.judged())
                .allMatch(each -> Timelines.eventsToShow(wrong, each).isEmpty());
    }

    @Test
    void aWrongPredictionLeavesTheResultsOfTheOthers() throws IOException {
        Report wrong = report("believes-that-one-is-safe");

        assertThat(Measurements.resultOf(lab, "acks-0", wrong).orElseThrow()).startsWith("with acks=0");
        assertThat(Measurements.resultOf(lab, "acks-all", wrong).orElseThrow()).contains("never acknowledged");
        assertThat(Measurements.of(lab, wrong).plainText())
                .containsSubsequence("acks-0 yes", "with acks=0", "acks-1 no", "acks-all no", "with acks=all");
    }

    @Test
    void noResultGivesAwayAnOpenQuestion() throws IOException {
        History answered = report("believes-that-one-is-safe").history();
        List<Event> events = answered.events().stream()
                .filter(event -> !(event instanceof Event.Predicted answer
                        && answer.question().equals("acks-all")))
                .toList();
        Report open = Report.of(lab, new History(answered.given(), events));

        assertThat(Measurements.resultOf(lab, "acks-all", open)).isEmpty();
        assertThat(Measurements.of(lab, open).plainText()).isBlank();
    }

    @Test
    void theFailingCaseEndsWithWhatTheLogLacks() throws IOException {
        assertThat(FailurePage.of(report("acks-one"), List.of()).orElseThrow().fragment())
                .containsSubsequence("The next steps test this", "paused", "killed", "lacks 600 of these 600")
                .contains("600 of the records that send reported as acknowledged were lost.")
                .containsOnlyOnce("the failure begins with this step");
    }

    @Test
    void theTimelineAroundTheLossHeadsOnlyTheLanesThatItUses() throws IOException {
        Report report = report("acks-one");
        List<Event> lost = report.judged().stream()
                .flatMap(each -> report.evidence(each).stream())
                .toList();
        Timeline timeline = Timeline.of(report.history(), List.of(new ClaimViolation("nothing is lost", lost)));

        String page = LanePage.around(
                        timeline, timeline.momentOf(lost.get(0)).orElseThrow().number())
                .plainText();
        assertThat(page).contains("kafka3").doesNotContain("sender 1").containsOnlyOnce("Broken here");
    }

    private Report report(String name) throws IOException {
        Answer answer = Stream.concat(Answers.right(lab).stream(), Answers.wrong(lab).stream())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        return Report.of(lab, Answers.recording(answer).run().history());
    }
}
