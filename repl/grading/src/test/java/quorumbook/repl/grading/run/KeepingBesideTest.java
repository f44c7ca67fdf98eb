package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.lessons.LessonId;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.testing.Checkout;

/** A disk that takes its time over one result, beside the judging. */
class KeepingBesideTest {
    private static final Results RESULTS =
            new Results(Checkout.BOOK, new Engine("0", "3", "4", "3", "processes", "none", "17"), Clock.systemUTC());
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Pretended pretended = new Pretended();

    @Test
    void theNextPaperIsJudgedWhileAResultIsBeingKept() throws Exception {
        Grading grading = grading(new Slow(() -> pretended.examined.size() > 1));

        List<AttemptResult> results = grading.grade(List.of(paper("ana"), paper("ben")), 1, this::shape);

        assertThat(results).extracting(AttemptResult::learner).containsExactly("ana", "ben");
    }

    @Test
    void whatIsBeingWrittenIsWrittenToItsEndWhenGradingIsStopped() throws Exception {
        AtomicReference<Grading> begun = new AtomicReference<>();
        Grading grading = grading(new Slow(() -> {
            Grading itself = Objects.requireNonNull(begun.get());
            return !itself.stop() && itself.wasStopped();
        }));
        begun.set(grading);

        List<AttemptResult> results = grading.grade(List.of(paper("ana")), 1, this::shape);

        assertThat(results).extracting(AttemptResult::learner).containsExactly("ana");
        assertThat(grading.wasStopped()).isTrue();
    }

    /** Keeps nothing before that has come. */
    private static final class Slow implements Grading.ResultStore {
        private final BooleanSupplier before;

        Slow(BooleanSupplier before) {
            this.before = before;
        }

        @Override
        public Optional<AttemptResult> finished(GradingTask task) {
            return Optional.empty();
        }

        @Override
        public void store(GradingTask task, GradedRun graded) throws IOException {
            try {
                if (!Eventually.holds(PATIENCE, before::getAsBoolean)) {
                    throw new IOException("It did not come.");
                }
            } catch (InterruptedException e) {
                throw new IOException("It was interrupted.", e);
            }
        }
    }

    private Grading grading(Grading.ResultStore resultStore) {
        return new Grading(resultStore, RESULTS, pretended::hire, Duration.ofMinutes(1), pretended);
    }

    private WorkList.ClusterKind shape(GradingTask task) {
        return new WorkList.ClusterKind(task.exercise().track(), Integer.MAX_VALUE);
    }

    private static GradingTask paper(String learner) {
        return new GradingTask(
                learner,
                LessonId.of("zookeeper/tree"),
                "right",
                "right",
                GradingTask.seed(1, learner, "zookeeper/tree"));
    }
}
