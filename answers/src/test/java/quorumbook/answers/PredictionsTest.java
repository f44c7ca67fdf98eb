package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.ExtendedCheck;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict.Outcome;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.repl.attempt.command.Measurements;
import quorumbook.repl.proof.Answer;

/** The rules for predictions, for every question of every exercise, on the recorded histories. */
class PredictionsTest {
    private static final List<String> GUESSES = List.of("yes", "no", "none", "1", "3", "zxid", "at-once", "key");

    static Stream<Named<Answer>> modelAnswers() {
        return Catalogue.labs().stream()
                .filter(lab -> !lab.questions().isEmpty())
                .flatMap(lab -> Answers.right(lab).stream())
                .filter(answer -> answer.name().equals("answer"))
                .map(answer -> Named.of(answer.id(), answer));
    }

    @ParameterizedTest
    @MethodSource("modelAnswers")
    void aCorrectionAfterTheExperimentPassesAndCostsOneTick(Answer model) throws IOException {
        Lab lab = model.lab();
        History right = ExtendedCheck.ordinaryPart(recorded(model));
        for (String question : lab.questions().keySet()) {
            History wrong = Stream.concat(lab.exampleAnswer(right.given(), question).stream(), GUESSES.stream())
                    .filter(guess -> lab.isReadable(right.given(), question, guess))
                    .map(guess -> RecordedPoints.withAnswer(right, question, guess))
                    .filter(history -> Report.of(lab, history).outcome() == Outcome.FAIL)
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("GUESSES has no wrong answer to " + question));
            Report report = Report.of(lab, corrected(wrong, question, right));

            assertThat(hasAnswerInTime(lab, right, question)).as(question).isTrue();
            assertThat(report.outcome()).as(question).isEqualTo(Outcome.PASS);
            assertThat(report.judged())
                    .as(question)
                    .filteredOn(report::passesLate)
                    .hasSize(1);
            assertThat(Report.of(lab, corrected(wrong, question, wrong)).outcome())
                    .as(question)
                    .isEqualTo(Outcome.FAIL);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kafka/controller-election/wrong/answers-after-the-kill",
                "kafka/topics-and-order/wrong/reads-the-partitions-off",
                "kafka/unclean-election/wrong/answers-after-the-election",
                "zookeeper/epoch-beats-zxid/wrong/answers-afterwards",
                "zookeeper/first-start/wrong/answers-after-the-start",
                "zookeeper/later-election/wrong/answers-after-the-vote",
                "zookeeper/rolling-restart/wrong/names-the-leader-late"
            })
    void aMissedDeadlineIsKnownAtOnceAndCannotBeCorrected(String id) throws IOException {
        Lab lab = Answers.labs(id.substring(0, id.indexOf("/wrong"))).get(0);
        History late = recorded(Answers.of(lab).stream()
                .filter(each -> id.endsWith(each.name()))
                .findFirst()
                .orElseThrow());
        History repeated = late;
        for (Event.Predicted answer : late.all(Event.Predicted.class)) {
            repeated = corrected(repeated, answer.question(), late);
        }

        assertThat(lab.questions().keySet()).anyMatch(question -> !hasAnswerInTime(lab, late, question));
        assertThat(Report.of(lab, repeated).outcome()).isEqualTo(Outcome.FAIL);
    }

    @ParameterizedTest
    @MethodSource("modelAnswers")
    void aPassShowsTheResultOfEveryExperiment(Answer model) throws IOException {
        Lab lab = model.lab();
        String page = Measurements.of(lab, Report.of(lab, recorded(model))).plainText();

        assertThat(lab.questions().keySet())
                .allMatch(question -> lab.canBeAnsweredAgain(question) || page.contains(question + " "), page);
    }

    private static History recorded(Answer answer) throws IOException {
        return Answers.recording(answer).run().history().withoutOutput();
    }

    /** As the prompt finds out, which knows only the events up to the answer. */
    private static boolean hasAnswerInTime(Lab lab, History history, String question) {
        return history.all(Event.Predicted.class).stream()
                .filter(answer -> answer.question().equals(question))
                .anyMatch(answer ->
                        lab.isInTime(history.part(0, history.events().indexOf(answer) + 1), answer));
    }

    /** Appends the answer that {@code source} has, in the situation of a finished task. */
    private static History corrected(History history, String question, History source) {
        Map<String, String> situation = new HashMap<>();
        Note.flag("corrects an earlier answer").put(situation, true);
        Note.flag("answered after the experiment").put(situation, true);
        Note.flag("before the election").put(situation, false);
        history.prediction("still-in-order").ifPresent(last -> situation.putAll(last.situation()));
        Event correction = new Event.Predicted(
                Instant.EPOCH,
                question,
                source.prediction(question).orElseThrow().answer(),
                situation);
        return new History(
                history.given(),
                Stream.concat(history.events().stream(), Stream.of(correction)).toList());
    }
}
