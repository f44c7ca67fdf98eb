package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.ScoringRun;
import quorumbook.labs.Verdict.Outcome;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.proof.AnswerFolder;

/** The rules of partial credit, on the recordings of all typed exercises. */
class ScoringRunTest {
    @Test
    void everyExerciseGivesPartialCredit() {
        assertThat(Answers.selectedLabs()).allMatch(lab -> lab.scoringRun().isPresent());
    }

    @Test
    void aFailStaysADefiniteFail() throws IOException {
        for (Answer answer : wrongAnswersWithoutAProgram()) {
            Report trial =
                    Report.of(answer.lab(), Answers.recording(answer).run().history());
            Report scored = Report.of(answer.lab(), withScoringRun(answer));

            assertThat(checks(scored, Outcome.FAIL)).as(answer.id()).containsAll(checks(trial, Outcome.FAIL));
            assertThat(checks(scored, Outcome.UNKNOWN)).as(answer.id()).isEmpty();
            assertThat(RecordedPoints.of(answer.lab(), trial.history()))
                    .as(answer.id())
                    .isLessThan(10);
        }
    }

    @Test
    void doingNothingOrOnlyTheExamplesEarnsNothing() throws IOException {
        for (Answer answer : wrongAnswersWithoutAProgram()) {
            if (answer.name().startsWith(AnswerFolder.NOTHING_DONE)
                    || answer.name().matches(".*only.*the-lesson.*")) {
                History history = RecordedPoints.history(answer);
                List<Event> withoutPredictions = history.events().stream()
                        .filter(event -> !(event instanceof Event.Predicted))
                        .toList();

                assertThat(RecordedPoints.of(answer.lab(), new History(history.given(), withoutPredictions)))
                        .as(answer.id())
                        .isZero();
            }
        }
    }

    @Test
    void oneSlipCostsOneCheck() throws IOException {
        for (Answer answer : Answers.withIds(List.of(
                "zookeeper/tree/forgets-a-leaf",
                "zookeeper/first-start/second-server-first",
                "zookeeper/rolling-restart/kills-instead-of-stopping",
                "zookeeper/split-brain/forgets-the-fifth",
                "kafka/kraft-quorum/brokers-vote",
                "kafka/maintenance/kills-a-broker",
                "kafka/maintenance/does-not-wait",
                "kafka/maintenance/lowers-the-minimum",
                "kafka/add-a-broker/drops-a-replica"))) {
            assertThat(checks(Report.of(answer.lab(), withScoringRun(answer)), Outcome.PASS))
                    .as(answer.id())
                    .hasSize(answer.lab().checks().size() - 1);
        }
    }

    @Test
    void troubleInTheScoringRunLeavesOnlyTheUntriedChecksOpen() throws IOException {
        Answer answer =
                Answers.withIds(List.of("zookeeper/discovery/always-the-first")).get(0);
        History troubled = ScoringRun.withTrouble(withScoringRun(answer), Instant.EPOCH, "A server has died.");

        Report report = Report.of(answer.lab(), troubled);

        assertThat(checks(report, Outcome.FAIL)).containsExactly("all-servers-are-used");
        assertThat(checks(report, Outcome.UNKNOWN)).hasSize(5);
    }

    @Test
    void aMissingPredictionCostsWhatAWrongOneCosts() throws IOException {
        SoftAssertions all = new SoftAssertions();
        for (Answer model : RecordedPoints.typedAnswers().stream()
                .filter(each -> each.name().equals("answer"))
                .toList()) {
            Lab lab = model.lab();
            History right = RecordedPoints.history(model);
            for (String question : lab.questions().keySet()) {
                double ifWrong = RecordedPoints.of(lab, withWrongAnswer(lab, right, question));
                all.assertThat(RecordedPoints.of(lab, withoutAnswer(right, question)))
                        .as("%s without %s", lab.id(), question)
                        .isEqualTo(ifWrong)
                        .isBetween(6.0, 9.9);
            }
        }
        all.assertAll();
    }

    @Test
    void aMissingPredictionNeverRaisesThePointsOfAnotherMistake() throws IOException {
        SoftAssertions all = new SoftAssertions();
        for (Answer answer : wrongAnswersWithoutAProgram()) {
            History history = RecordedPoints.history(answer);
            double before = RecordedPoints.of(answer.lab(), history);
            for (String question : answer.lab().questions().keySet()) {
                all.assertThat(RecordedPoints.of(answer.lab(), withoutAnswer(history, question)))
                        .as("%s without %s", answer.id(), question)
                        .isLessThanOrEqualTo(before);
            }
        }
        all.assertAll();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zookeeper/node-kinds",
                "zookeeper/first-start",
                "zookeeper/later-election",
                "zookeeper/epoch-beats-zxid",
                "zookeeper/zab",
                "kafka/topics-and-order",
                "kafka/controller-election",
                "kafka/n-minus-one",
                "kafka/high-watermark",
                "kafka/crash-recovery"
            })
    void followingTheStepsEarnsLessThanHalfWhereTheIdeaIsInThePredictions(String exercise) throws IOException {
        Answer model = Answers.withIds(List.of(exercise + "/answer")).get(0);
        History right = RecordedPoints.history(model);
        History wrong = right;
        for (String question : model.lab().questions().keySet()) {
            wrong = RecordedPoints.withAnswer(
                    wrong,
                    question,
                    withWrongAnswer(model.lab(), right, question)
                            .prediction(question)
                            .orElseThrow()
                            .answer());
        }
        assertThat(RecordedPoints.of(model.lab(), wrong)).isStrictlyBetween(0.0, 5.0);
    }

    @ParameterizedTest
    @CsvSource({
        "zookeeper/split-brain/skips-a-restart, 5",
        "zookeeper/node-kinds/omits-the-last-prediction, 8",
        "zookeeper/node-kinds/session-closed-too-early, 8",
        "zookeeper/later-election/no-election, 8.5",
        "zookeeper/epoch-beats-zxid/answers-afterwards, 3",
        "zookeeper/acl/overwrites-the-secret, 4.5",
        "zookeeper/tree/starts-over-by-deleting-the-root, 0",
        "kafka/min-in-sync/only-guesses, 0",
        "kafka/topics-and-order/adds-no-partitions, 8",
        "kafka/unclean-election/leaves-the-setting-on, 9",
        "kafka/racks/forgets-the-offsets-topic, 9"
    })
    void aMistakeCostsItsShare(String id, double points) throws IOException {
        Answer answer = Answers.withIds(List.of(id)).get(0);
        assertThat(RecordedPoints.of(answer.lab(), RecordedPoints.history(answer)))
                .isEqualTo(points);
    }

    @Test
    void aGuessWithoutItsExperimentIsSkipped() throws IOException {
        Answer answer =
                Answers.withIds(List.of("kafka/min-in-sync/only-guesses")).get(0);
        assertThat(checks(Report.of(answer.lab(), withScoringRun(answer)), Outcome.SKIPPED))
                .contains("one-failure-is-tolerated");
    }

    private static History withoutAnswer(History history, String question) {
        return new History(
                history.given(),
                history.events().stream()
                        .filter(event -> !(event instanceof Event.Predicted answer
                                && answer.question().equals(question)))
                        .toList());
    }

    private static History withWrongAnswer(Lab lab, History right, String question) {
        return Stream.concat(
                        lab.exampleAnswer(right.given(), question).stream(),
                        Stream.of("yes", "no", "none", "1", "2", "zxid", "read", "at-once", "topic", "rejected"))
                .filter(answer -> lab.isReadable(right.given(), question, answer))
                .map(answer -> RecordedPoints.withAnswer(right, question, answer))
                .filter(history -> Report.of(lab, history).outcome() == Outcome.FAIL)
                .findFirst()
                .orElseThrow(() -> new AssertionError("Add a wrong answer to " + question));
    }

    private static List<Answer> wrongAnswersWithoutAProgram() {
        return RecordedPoints.typedAnswers().stream()
                .filter(answer -> !answer.isRight())
                .toList();
    }

    private static History withScoringRun(Answer answer) throws IOException {
        return RecordedPoints.withScoringRun(RecordedPoints.history(answer));
    }

    private static List<String> checks(Report report, Outcome outcome) {
        return report.judged().stream()
                .filter(each -> each.verdict().outcome() == outcome)
                .map(each -> each.check().id())
                .toList();
    }
}
