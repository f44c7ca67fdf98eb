package quorumbook.repl.classroom.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static quorumbook.repl.classroom.Fixtures.COURSE;
import static quorumbook.repl.classroom.Fixtures.TREE;
import static quorumbook.repl.classroom.Fixtures.at;
import static quorumbook.repl.classroom.Fixtures.checked;
import static quorumbook.repl.classroom.Fixtures.failure;
import static quorumbook.repl.classroom.Fixtures.mistake;
import static quorumbook.repl.classroom.Fixtures.opened;
import static quorumbook.repl.classroom.Fixtures.passed;
import static quorumbook.repl.classroom.Fixtures.working;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.repl.classroom.Fixtures;
import quorumbook.repl.classroom.protocol.CheckSummary;
import quorumbook.repl.classroom.protocol.ExerciseProgress;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.Inbox;
import quorumbook.repl.classroom.protocol.JoinRequest;
import quorumbook.repl.classroom.room.ClassFolder;
import quorumbook.repl.classroom.room.Member;
import quorumbook.repl.classroom.room.Room;
import quorumbook.repl.grading.term.Term;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.net.http.Secrets;
import quorumbook.repl.net.http.Templates;
import quorumbook.repl.testing.Checkout;

class DashboardTest {
    private static final String ELECTION = "zookeeper/first-start";
    private static final String CHECK = "values-are-exact";

    private final Fixtures.ManualClock clock = new Fixtures.ManualClock();
    private final Map<String, String> tokens = new HashMap<>();
    private ClassFolder folder;
    private Room room;

    @BeforeEach
    void open(@TempDir Path root) throws IOException {
        folder = ClassFolder.open(root);
        room = Room.open(folder, COURSE, clock, () -> {}, warning -> {});
    }

    @AfterEach
    void close() throws IOException {
        folder.close();
    }

    private Member report(String name, ExerciseProgress progress) throws IOException {
        Member member = room.join(new JoinRequest(name, tokens.computeIfAbsent(name, any -> Secrets.create())));
        room.report(member, at(progress));
        return member;
    }

    /** Time passes while everybody stays connected. */
    private void pass(int minutes) {
        clock.advance(Duration.ofMinutes(minutes));
        tokens.values().forEach(room::authenticate);
    }

    private Dashboard board() {
        return board(new ViewOptions(false, ""));
    }

    private Dashboard board(ViewOptions options) {
        Inbox sent = new Inbox(List.of(new Inbox.Message(1, clock.instant(), "Zora, come here", Optional.empty())));
        return Dashboard.of(
                COURSE,
                room.snapshot(),
                sent,
                options,
                clock.instant(),
                new Schedule(Term.NONE, assignment -> Map.of()),
                Enrolment.NONE);
    }

    @Test
    void notStartedRefersToTheExerciseThatMostHaveOpenUnlessOneIsChosen() throws IOException {
        report("Ana", working(ELECTION, Map.of()));
        report("Ben", opened(ELECTION));
        report("Cy", passed(TREE));

        assertThat(board().focus()).isEqualTo("first-start");
        assertThat(board().attention().notStarted())
                .containsExactly(
                        new Attention.NotStarted("Ben", "has it open"), new Attention.NotStarted("Cy", "in tree"));
        assertThat(board(new ViewOptions(false, TREE)).attention().notStarted())
                .extracting("name")
                .containsExactly("Ana", "Ben");
    }

    @Test
    void theCaseOfAFailingCheckHasThePredictionsOfTheRoom() throws IOException {
        Map<String, String> answers = Map.of("after-1", "none", "after-2", "zk2", "after-4", "zk4");
        CheckSummary check = failure(0, "two-are-no-majority");
        report("Ana", new ExerciseProgress(ELECTION, true, false, 1, 0, Optional.of(check), answers));

        assertThat(board().failures().get(0).link()).get().asString().endsWith("answer=two-are-enough");
    }

    @Test
    void fiveMinutesOfFailingIsStuckUntilMoreChecksPass() throws IOException {
        report("Ana", checked(TREE, 1, failure(1, CHECK)));
        pass(4);
        assertThat(board().attention().stuck()).isEmpty();
        pass(2);
        assertThat(board().attention().stuck())
                .containsExactly(new Attention.Stuck(
                        1, "Ana", "tree", "6 min", "not yet: every znode holds its value, byte for byte"));

        report("Ana", checked(TREE, 2, failure(2, CHECK)));

        assertThat(board().attention().stuck()).isEmpty();
    }

    @Test
    void threeFailuresAreStuckButThreeUnknownVerdictsAreNot() throws IOException {
        for (int checks = 1; checks <= 3; checks++) {
            report("Ana", checked(TREE, checks, failure(0, CHECK)));
            report(
                    "Ben",
                    checked(
                            TREE,
                            checks,
                            new CheckSummary(CheckSummary.Result.UNKNOWN, 0, List.of(), Optional.empty())));
        }

        assertThat(board().attention().stuck()).extracting("name").containsExactly("Ana");
        assertThat(board().shares()).contains(new Share(CellState.UNKNOWN, "unknown", 1));
    }

    @Test
    void workingBeyondTheEstimateIsStuckUnlessTheLearnerHasPassedOrIsAway() throws IOException {
        report("Ana", working(TREE, Map.of()));
        report("Ben", passed(TREE));
        report("Cy", working(TREE, Map.of()));
        tokens.remove("Cy");

        pass(11);

        assertThat(board().attention().stuck())
                .containsExactly(new Attention.Stuck(1, "Ana", "tree", "11 min", "no check yet"));
        assertThat(board().connected()).isEqualTo(2);
        assertThat(board().grid().rows()).extracting("flagText").containsExactly("stuck", "", "away 11 min");
    }

    @Test
    void failingChecksAreCountedWithTheirKnownMistakes() throws IOException {
        report("Ana", checked(TREE, 1, failure(0, CHECK)));
        report("Ben", checked(TREE, 1, mistake(TREE, "ephemeral-leaves")));
        report("Cy", checked(TREE, 1, mistake(TREE, "ephemeral-leaves")));

        assertThat(board().failures())
                .extracting("check", "learners")
                .containsExactly(tuple("znodes-are-persistent", 2), tuple(CHECK, 1));
        assertThat(board().failures().get(0).mistakes())
                .containsExactly(new CommonFailure.Mistake(
                        "ephemeral-leaves",
                        "These leaves go when their session ends.",
                        2,
                        "case?exercise=zookeeper/tree&answer=ephemeral-leaves"));
    }

    @Test
    void theFailingChecksIncludeEverybodyWhomTheSummaryCountsAsFailing() throws IOException {
        report("Ana", opened(TREE));
        report("Ben", checked(TREE, 1, failure(0, CHECK)));
        report("Ben", opened(ELECTION));

        assertThat(board().shares()).contains(new Share(CellState.FAILED, "failing", 1));
        assertThat(board().failures()).extracting("check").containsExactly(CHECK);
    }

    @Test
    void aProgramThatCompilesAgainIsNoLongerFailing() throws IOException {
        report("Ana", checked("zookeeper/java-client", 1, CheckSummary.NOT_COMPILED));
        assertThat(board().failures()).extracting("check").containsExactly(CheckSummary.DOES_NOT_COMPILE);

        report("Ana", working("zookeeper/java-client", Map.of()));
        assertThat(board().failures()).isEmpty();
    }

    @Test
    void theDashboardIsTranslatedButNotWhatALearnerWrote() throws IOException {
        room.raiseHand(
                report("Ana", checked(TREE, 1, mistake(TREE, "ephemeral-leaves"))),
                new HelpRequest(new String("Raised hands"), List.of()));

        try (Translator.Scope ignored = Checkout.BOOK.languages().load("zh").selectForThread()) {
            assertThat(Templates.render("classroom/dashboard.jte", board()))
                    .contains("举手", "叶子节点会随会话结束而消失", "class=\"flag hand\"")
                    .containsOnlyOnce("Raised hands")
                    .doesNotContain("Nobody", "passed<", "1 check");
        }
    }

    @Test
    void aHistogramCountsTheLatestAnswersAndGroupsRareOnes() throws IOException {
        report("Ana", working(ELECTION, Map.of("after-1", "zk1")));
        for (String name : List.of("Ana", "Ben")) {
            report(name, working(ELECTION, Map.of("after-1", "none")));
        }
        for (int server = 2; server <= 8; server++) {
            report("Learner " + server, working(ELECTION, Map.of("after-1", "zk" + server)));
        }

        Histogram histogram = board().predictions().get(0);

        assertThat(histogram.answered()).isEqualTo(9);
        assertThat(histogram.bars())
                .hasSize(6)
                .startsWith(new Histogram.Bar("none", 2))
                .endsWith(new Histogram.Bar("3 other answers", 3));
    }

    @Test
    void theProjectorsModelHasNoNameAndNoTextThatSomebodyWrote() throws IOException {
        room.raiseHand(
                report("Zora", checked(TREE, 1, failure(0, CHECK))), new HelpRequest("Zora here", List.of("// Zora")));
        report("Zoran", opened(TREE));
        pass(6);

        Dashboard projector = board(new ViewOptions(true, ""));

        assertThat(board().toString()).contains("Zora");
        assertThat(projector.toString()).doesNotContain("Zora");
        assertThat(projector.attention().hands()).hasSize(1);
        assertThat(projector.attention().stuck()).hasSize(1);
    }

    @Test
    void theQuizCountsFirstAnswersAndOnlyOptionsThatExist() throws IOException {
        String exercise = "kafka/min-in-sync";
        report("Ana", Fixtures.quizzed(exercise, Map.of("minimum-of-three", 2)));
        report("Ana", Fixtures.quizzed(exercise, Map.of("minimum-of-three", 1)));
        report("Ana", Fixtures.passed(exercise));
        report("Ben", Fixtures.quizzed(exercise, Map.of("minimum-of-three", 2, "unknown", 1)));
        report("Cem", Fixtures.quizzed(exercise, Map.of("minimum-of-three", 1, "shorter-lag-time", -1)));

        assertThat(board().quiz()).singleElement().satisfies(tally -> {
            assertThat(tally.right()).isEqualTo(1);
            assertThat(tally.wrong()).singleElement().satisfies(option -> {
                assertThat(option.text()).contains("majority");
                assertThat(option.learners()).isEqualTo(2);
            });
        });
    }
}
