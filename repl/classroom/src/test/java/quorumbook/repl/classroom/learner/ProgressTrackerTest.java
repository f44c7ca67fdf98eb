package quorumbook.repl.classroom.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static quorumbook.repl.classroom.Fixtures.TREE;
import static quorumbook.repl.testing.Checkout.BOOK;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Lab;
import quorumbook.labs.LabId;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.lessons.LessonId;
import quorumbook.repl.classroom.Fixtures;
import quorumbook.repl.classroom.protocol.CheckSummary;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.classroom.protocol.ProgressUpdate;
import quorumbook.repl.classroom.protocol.Welcome;

class ProgressTrackerTest {
    private static final LessonId ID = LessonId.of(TREE);
    private static final Welcome WELCOME = new Welcome(
            "Ana",
            List.of(TREE),
            Set.copyOf(Fixtures.COURSE.exercise(TREE).orElseThrow().mistakes().keySet()),
            List.of(),
            Map.of());

    private final ProgressTracker tracker = new ProgressTracker();

    private ProgressUpdate afterFailing(String check, String expected, String actual) {
        Verdict verdict = Verdict.fail(expected, actual, "zk ls /");
        Report.Judged judged = new Report.Judged(Check.check(check, "a claim", history -> verdict), verdict);
        tracker.checked(
                ID, new Report(LabId.of(TREE), 1, List.of(judged), new History(new Given(1, Map.of()), List.of())));
        return tracker.takeUnsent(WELCOME, false);
    }

    @Test
    void aFailedCheckIsSharedWithoutItsMessageOrADigestOfIt() {
        ProgressUpdate update = afterFailing("values-are-exact", "apples", "my-password");

        assertThat(new String(Json.encode(update), UTF_8))
                .contains("values-are-exact")
                .doesNotContain("my-password", "apples");
        assertThat(update.exercises().get(0).lastCheck().flatMap(CheckSummary::mistake))
                .isEmpty();
    }

    @Test
    void aKnownMistakeIsRecognisedWithOtherDrawnNames() {
        ProgressUpdate update = afterFailing(
                "znodes-are-persistent",
                "ephemeralOwner 0x0 at every znode",
                "/shop-1234/stock-abcd/apples-00ff has ephemeralOwner 0x1000a2b");

        assertThat(update.exercises().get(0).lastCheck()).contains(Fixtures.mistake(TREE, "ephemeral-leaves"));
    }

    @Test
    void onlyChangesInTheTeachersExercisesAreSentUntilANewConnection() {
        tracker.restore(ID, true, 2, 1);
        tracker.opened(LessonId.of("private/notes"));
        assertThat(tracker.takeUnsent(WELCOME, true).exercises())
                .extracting("exercise")
                .containsExactly(TREE);

        tracker.typed(ID);
        assertThat(tracker.hasUnsent()).isFalse();
        tracker.resendAll();

        assertThat(tracker.takeUnsent(WELCOME, false).exercises())
                .extracting("passed")
                .containsExactly(true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            zookeeper/first-start     | after-3           | Server 3                     | zk3
            zookeeper/first-start     | after-1           | nobody                       | none
            zookeeper/sessions        | timeout-granted   | 2.5 s                        | 2500
            kafka/n-minus-one         | writes-min-1      | Y, y, true, NO               | yes yes yes no
            kafka/controller-election | wait-after-delete | at-once                      | at-once
            kafka/topics-and-order    | partitions-before | $cleo=2 $ana:0 $ben=1 secret | $ana=0 $ben=1 $cleo=2
            """)
    void aPredictionIsSharedAsItsParsedValue(String exercise, String question, String typed, String shared) {
        Lab lab = BOOK.lab(LessonId.of(exercise)).orElseThrow();
        Given given = lab.given(5);

        assertThat(new SharedAnswer(lab, given, question, given.fill(typed)).text())
                .isEqualTo(shared);
    }

    @Test
    void aPredictionInFreeTextIsNotShared() {
        Lab takesAnyAnswer = new Lab() {
            private final Lab tree = BOOK.lab(ID).orElseThrow();

            @Override
            public LabId id() {
                return tree.id();
            }

            @Override
            public ClusterSpec cluster() {
                return tree.cluster();
            }

            @Override
            public Given given(long seed) {
                return tree.given(seed);
            }

            @Override
            public History trial(Bench bench) throws Exception {
                return tree.trial(bench);
            }

            @Override
            public List<Check> checks() {
                return tree.checks();
            }
        };

        tracker.predicted(ID, takesAnyAnswer, takesAnyAnswer.given(1), "why", "my private thoughts");

        assertThat(tracker.takeUnsent(WELCOME, false).exercises().get(0).predictions())
                .isEqualTo(Map.of("why", SharedAnswer.FREE_TEXT));
    }

    @Test
    void onlyTheFirstAnswerToAQuestionIsShared() throws Exception {
        tracker.answered(ID, "why", 3);
        tracker.answered(ID, "why", 1);

        ProgressUpdate sent = Json.decode(Json.encode(tracker.takeUnsent(WELCOME, false)), ProgressUpdate.class);

        assertThat(sent.exercises().get(0).quizChoices()).contains(Map.of("why", 3));
    }

    @Test
    void anUpdateOfAnEarlierReleaseHasNoQuizChoices() throws Exception {
        String released = """
                {"lesson": "", "first": true, "exercises": [{"exercise": "zookeeper/tree", "started": true, "passed": true,
                 "checks": 1, "hints": 0, "lastCheck": null, "predictions": {}}]}""";

        ProgressUpdate read = Json.decode(released.getBytes(StandardCharsets.UTF_8), ProgressUpdate.class);

        assertThat(read.exercises()).containsExactly(Fixtures.passed(TREE));
    }
}
