package quorumbook.repl.workbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import quorumbook.labs.Check;
import quorumbook.labs.Lab;
import quorumbook.labs.LabId;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.history.HistoryFile;
import quorumbook.lessons.LessonId;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.DeclaredChecks;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.run.Replay;
import quorumbook.repl.grading.store.Receipt;
import quorumbook.repl.grading.store.Store;

/** The files in {@code released/} were written by commit fddade1e. Never regenerate them: users have such files. */
class ReleasedDataTest {
    private static final Path RELEASED =
            Path.of(System.getProperty("quorumbook.home"), "repl/cli/src/test/resources/released");
    private static final Lab TREE = Catalogue.of(LabId.of("zookeeper/tree"));

    @TempDir
    Path temporary;

    /** On a copy, because opening a store writes to it. */
    private Store grades() throws IOException {
        try (Stream<Path> files = Files.walk(RELEASED.resolve("grades"))) {
            for (Path file : files.toList()) {
                Files.copy(file, temporary.resolve(RELEASED.relativize(file)));
            }
        }
        return Store.open(temporary.resolve("grades"));
    }

    @Test
    void theGradesFolderOpensWholeAndItsReceiptsAreJudgedAsBefore() throws IOException {
        try (Store store = grades()) {
            assertThat(store.remarks()).isEmpty();
            assertThat(store.all())
                    .extracting(AttemptResult::learner, AttemptResult::verdict)
                    .containsExactly(tuple("ana", Outcome.PASS), tuple("ben", Outcome.FAIL));
            for (AttemptResult result : store.all()) {
                Receipt receipt = store.receipt(result.attempt()).orElseThrow();
                assertThat(Replay.changes(result, judged(receipt.history().orElseThrow())))
                        .isEmpty();
            }
        }
    }

    @Test
    void theRubricGivesThePointsThatItGave() throws IOException {
        DeclaredChecks checks =
                new DeclaredChecks(TREE.checks().stream().map(Check::id).toList(), Set.of("root-was-kept"), false);
        Rubric rubric = Rubric.read(RELEASED.resolve("rubric.yaml"), Map.of("zookeeper/tree", checks));

        try (Store store = grades()) {
            assertThat(store.all())
                    .extracting(result -> rubric.score(result).earned().doubleValue())
                    .containsExactly(20.0, 10.0);
        }
    }

    @Test
    void theJournalGivesTheSolvedExerciseAndTheOpenLesson() throws IOException {
        ProgressSummary progressSummary = ProgressSummary.of(
                Journal.at(RELEASED.resolve("data/progress.journal")).read());

        assertThat(progressSummary.latestLesson()).contains("zookeeper/sessions");
        assertThat(progressSummary.lesson("zookeeper/tree").orElseThrow())
                .extracting(ProgressSummary.Lesson::status, ProgressSummary.Lesson::seed)
                .containsExactly(ProgressSummary.LessonStatus.PASSED, 1958849560L);
    }

    @Test
    void theSavedSolutionAndItsHistoryAreRead() throws IOException {
        Solutions solutions = Solutions.in(Optional.of(RELEASED.resolve("data/solutions")));
        Path history = RELEASED.resolve("data/attempts/zookeeper/tree/20261226-203608-057-1958849560.jsonl");

        assertThat(solutions.of(LessonId.of("zookeeper/tree")).orElseThrow()).contains("zk deleteall $root/$old");
        assertThat(judged(history).outcome()).isEqualTo(Verdict.Outcome.PASS);
    }

    private static Report judged(Path history) throws IOException {
        HistoryFile.Kept kept = HistoryFile.read(history);
        assertThat(kept.complaints()).isEmpty();
        return Report.of(TREE, kept.history());
    }
}
