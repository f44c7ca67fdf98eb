package quorumbook.repl.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import quorumbook.repl.file.Sha256;
import quorumbook.repl.grading.intake.Handed;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.grading.result.Engine;

class StaleVerdictsTest {
    private static final String TREE = "zookeeper/tree";
    private static final String ACKS = "kafka/acks";

    @Test
    void nothingIsSaidWhereThePagesTellOfWhatIsHandedIn() {
        StaleVerdicts marks = marks(of("ana", TREE, "1"), of("ana", ACKS, "2"), of("ben", TREE, ""));
        List<Intake> now = List.of(learner("ana", Map.of(TREE, "1", ACKS, "2")), learner("ben", Map.of()));

        assertThat(marks.exercises()).containsExactly(TREE, ACKS);
        assertThat(marks.overtaken(now)).isEmpty();
        assertThat(marks.left(now)).isEmpty();
    }

    @Test
    void whoHasHandedInSomethingElseOrForTheFirstTimeIsNamed() {
        StaleVerdicts marks = marks(of("ana", TREE, "1"), of("ana", ACKS, "2"), of("ben", TREE, ""));
        List<Intake> now = List.of(
                learner("ana", Map.of(TREE, "1", ACKS, "other")),
                learner("ben", Map.of(TREE, "3")),
                learner("cleo", Map.of(TREE, "4")));

        assertThat(marks.overtaken(now))
                .contains(
                        "Other submissions than those judged are there now: kafka/acks of ana; zookeeper/tree of ben, "
                                + "cleo. Grade these exercises to judge them too.");
        assertThat(marks.left(now)).isEmpty();
    }

    @Test
    void whoseVerdictStaysAlthoughNothingIsThereAnyMoreIsNamed() {
        StaleVerdicts marks = marks(of("ana", TREE, "1"), of("ana", ACKS, "2"), of("docs", TREE, ""));
        List<Intake> now = List.of(learner("ana", Map.of(ACKS, "2")));

        assertThat(marks.left(now))
                .contains("Not handed in now, and on the pages as judged earlier: the missing work of docs;"
                        + " zookeeper/tree of ana. "
                        + "To take one off, delete its folder in receipts.");
        assertThat(marks.overtaken(now)).isEmpty();
    }

    @Test
    void whoseWholeSubmissionCannotBeOpenedHasNotHandedInTheExercise() {
        StaleVerdicts marks = marks(of("ana", TREE, "1"), of("ben", TREE, ""));
        Map<String, Handed> cutOff = Map.of(TREE, new Handed.Unopened("The zip is damaged."));
        List<Intake> now = List.of(
                new Intake("ana", Identity.named("ana"), cutOff, List.of()),
                new Intake("ben", Identity.named("ben"), cutOff, List.of()));

        assertThat(marks.left(now).orElseThrow()).contains(": zookeeper/tree of ana. ");
        assertThat(marks.overtaken(now)).isEmpty();
    }

    @Test
    void aClassIsCounted() {
        AttemptResult[] all = IntStream.range(0, 40)
                .mapToObj(number -> of("learner" + number, TREE, "1"))
                .toArray(AttemptResult[]::new);

        assertThat(marks(all).left(List.of()).orElseThrow()).contains(": zookeeper/tree of 40 learners.");
    }

    private static StaleVerdicts marks(AttemptResult... results) {
        return new StaleVerdicts(List.of(results));
    }

    private static Intake learner(String name, Map<String, String> texts) {
        Map<String, Handed> handed = new TreeMap<>();
        texts.forEach((exercise, text) -> handed.put(exercise, new Handed.Text(text, Sha256.of(text))));
        return new Intake(name, Identity.named(name), handed, List.of());
    }

    /** Judged, or not handed in if there is no text. */
    private static AttemptResult of(String learner, String exercise, String text) {
        return new AttemptResult(
                learner,
                exercise,
                "",
                learner + exercise,
                7,
                text.isEmpty() ? "" : Sha256.of(text),
                Clock.systemUTC().instant(),
                Duration.ZERO,
                new Engine("0", "3", "4", "3", "processes", "none", "17"),
                Optional.empty(),
                Blame.NOBODY,
                List.of(),
                1,
                List.of(),
                "",
                false);
    }
}
