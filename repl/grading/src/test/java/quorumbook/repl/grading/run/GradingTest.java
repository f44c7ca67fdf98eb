package quorumbook.repl.grading.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import quorumbook.labs.await.Eventually;
import quorumbook.lessons.LessonId;
import quorumbook.repl.grading.format.VerdictTable;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.testing.Checkout;

class GradingTest {
    private static final Engine ENGINE = new Engine("0", "3", "4", "3", "processes", "none", "17");
    static final Results RESULTS = new Results(Checkout.BOOK, ENGINE, Clock.systemUTC());

    private final Pretended pretended = new Pretended();

    @Test
    void judgesEveryPaperOnce() throws Exception {
        List<AttemptResult> results = grade(2, paper("ana", "right"), paper("ben", "wrong"), paper("cleo", "right"));

        assertThat(results).hasSize(3);
        assertThat(pretended.examined).hasSize(3);
        assertThat(VerdictTable.csv(results))
                .contains("ana,zookeeper/tree,pass,")
                .contains("ben,zookeeper/tree,fail,");
    }

    @Test
    void triesAnUnknownOnceMoreOnAClusterThatNobodyHasUsed() throws Exception {
        AttemptResult result = grade(1, paper("ana", "unclear-once")).get(0);

        assertThat(pretended.examined)
                .containsExactly("zookeeper/tree unclear-once clean", "zookeeper/tree unclear-once fresh");
        assertThat(result.verdict()).isEqualTo(Outcome.PASS);
        assertThat(result.again()).isTrue();
    }

    @Test
    void reportsWhatStaysUnknownAndChargesNobody() throws Exception {
        AttemptResult result = grade(1, paper("ana", "unclear")).get(0);

        assertThat(pretended.examined).hasSize(2);
        assertThat(result.verdict()).isEqualTo(Outcome.UNKNOWN);
        assertThat(result.blame()).isEqualTo(Blame.NOBODY);
    }

    /** The hiccup that kept one check from telling may have made the other one fail. */
    @Test
    void triesAFailBesideAnUnknownOnceMore() throws Exception {
        AttemptResult result = grade(1, paper("ana", "partly-unclear-once")).get(0);

        assertThat(pretended.examined).hasSize(2);
        assertThat(result.verdict()).isEqualTo(Outcome.PASS);
        assertThat(result.again()).isTrue();
    }

    @Test
    void keepsAFailIfTheSecondRunKnowsLess() throws Exception {
        AttemptResult result = grade(1, paper("ana", "partly-unclear")).get(0);

        assertThat(pretended.examined).hasSize(2);
        assertThat(result.verdict()).isEqualTo(Outcome.FAIL);
        assertThat(result.again()).isFalse();
    }

    /** A fail in doubt is charged to nobody before a second try had its chance, which the next run gives it. */
    @Test
    void keepsNoFailInDoubtIfNoServersCanBeHadForTheSecondRun() throws Exception {
        AttemptResult result =
                grade(1, paper("ana", "partly-unclear-then-no-servers")).get(0);

        assertThat(pretended.examined).hasSize(2);
        assertThat(result.verdict()).isEqualTo(Outcome.UNKNOWN);
        assertThat(result.blame()).isEqualTo(Blame.INFRASTRUCTURE);
    }

    @Test
    void saysThatTroubleOfOursIsOurs() throws Exception {
        AttemptResult result = grade(1, paper("ana", "breaks-us")).get(0);

        assertThat(result.verdict()).isEqualTo(Outcome.UNKNOWN);
        assertThat(result.blame()).isEqualTo(Blame.INFRASTRUCTURE);
        assertThat(result.trouble()).contains("No cluster could be started.");
    }

    @Test
    void replacesAnExaminerThatDies() throws Exception {
        List<AttemptResult> results = grade(1, paper("ana", "kills-us"), paper("ben", "right"));

        assertThat(pretended.hired).isEqualTo(3);
        assertThat(pretended.closed).isEqualTo(3);
        assertThat(outcomes(results)).containsExactlyInAnyOrder(Outcome.UNKNOWN, Outcome.PASS);
    }

    @Test
    void givesUpAnExaminerThatDoesNotComeBack() throws Exception {
        List<AttemptResult> results = grading(Duration.ofMillis(500))
                .grade(List.of(paper("ana", "hangs"), paper("ben", "hangs")), 1, this::shape);

        assertThat(outcomes(results)).containsExactly(Outcome.UNKNOWN, Outcome.UNKNOWN);
        assertThat(pretended.hired).isGreaterThan(1);
    }

    @Test
    void doesNotDoTwiceWhatAnEarlierRunHasDone() throws Exception {
        grade(1, paper("ana", "right"), paper("ben", "wrong"));

        List<AttemptResult> results = grade(1, paper("ana", "right"), paper("ben", "wrong"), paper("cleo", "right"));

        assertThat(pretended.examined).hasSize(3);
        assertThat(results).hasSize(3);
        assertThat(pretended.courses)
                .last()
                .satisfies(progress -> assertThat(progress.earlier()).isEqualTo(2));
    }

    @Test
    void judgesAgainWhatHasChangedSince() throws Exception {
        grade(1, paper("ana", "wrong"));

        assertThat(outcomes(grade(1, paper("ana", "right")))).containsExactly(Outcome.PASS);
    }

    @Test
    void keepsWhatWasDoneAndNothingElseWhenItIsStopped() throws Exception {
        Grading grading = grading(Duration.ofMinutes(1));
        var thread = Executors.newSingleThreadExecutor();
        Future<List<AttemptResult>> results = thread.submit(
                () -> grading.grade(List.of(paper("ana", "right"), paper("ben", "hangs")), 1, this::shape));
        pretended.hanging.await();
        grading.stop();

        assertThat(results.get()).extracting(AttemptResult::learner).containsExactly("ana");
        assertThat(pretended.kept).hasSize(1);
        assertThat(pretended.closed).isEqualTo(pretended.hired);
        thread.shutdown();
    }

    @Test
    void endsWhereVerdictsCannotBeKept() {
        Grading.ResultStore full = new Grading.ResultStore() {
            @Override
            public Optional<AttemptResult> finished(GradingTask task) {
                return Optional.empty();
            }

            @Override
            public void store(GradingTask task, GradedRun graded) throws IOException {
                throw new IOException("No space left.");
            }
        };
        Grading grading = new Grading(full, RESULTS, pretended::hire, Duration.ofMinutes(1), pretended);

        assertThatThrownBy(() -> grading.grade(List.of(paper("ana", "right")), 1, this::shape))
                .isInstanceOf(IOException.class)
                .hasMessage("No space left.");
    }

    @Test
    void goesOnWhereWhatWasSeenOfOneIsTooMuchToBeWrittenDown() throws Exception {
        Grading.ResultStore small = new Grading.ResultStore() {
            @Override
            public Optional<AttemptResult> finished(GradingTask task) {
                return pretended.finished(task);
            }

            @Override
            public void store(GradingTask task, GradedRun graded) {
                if (task.learner().equals("ana") && graded.outcome().evidence().isPresent()) {
                    throw new OutOfMemoryError("pretended");
                }
                pretended.store(task, graded);
            }
        };

        List<AttemptResult> results = new Grading(small, RESULTS, pretended::hire, Duration.ofMinutes(1), pretended)
                .grade(List.of(paper("ana", "right"), paper("ben", "right")), 1, this::shape);

        assertThat(outcomes(results)).containsExactly(Outcome.UNKNOWN, Outcome.PASS);
        assertThat(results.get(0).blame()).isEqualTo(Blame.INFRASTRUCTURE);
        assertThat(results.get(0).trouble())
                .contains(
                        "It was judged, and what was seen could not be written down "
                                + "(java.lang.OutOfMemoryError: pretended). Please report it, and attach the log workbook.log.");
        assertThat(pretended.kept.values()).containsExactlyInAnyOrderElementsOf(results);
    }

    @Test
    void saysSoWhenWhoJudgesBreaksDownRatherThanLeaveOutWhatIsLeft() {
        Grading.ResultStore broken = new Grading.ResultStore() {
            @Override
            public Optional<AttemptResult> finished(GradingTask task) {
                return Optional.empty();
            }

            @Override
            public void store(GradingTask task, GradedRun graded) {
                throw new IllegalArgumentException("pretended");
            }
        };
        Grading grading = new Grading(broken, RESULTS, pretended::hire, Duration.ofMinutes(1), pretended);

        assertThatThrownBy(() -> grading.grade(List.of(paper("ana", "right"), paper("ben", "right")), 1, this::shape))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("pretended");
        assertThat(pretended.closed).isEqualTo(pretended.hired);
    }

    @Test
    void comesToTheSameTableInWhateverOrderByHoweverMany() throws Exception {
        List<GradingTask> papers = new ArrayList<>();
        for (int learner = 0; learner < 20; learner++) {
            papers.add(paper("learner-" + learner, learner % 3 == 0 ? "wrong" : "right"));
        }
        String first = VerdictTable.csv(new GradingTest().grade(1, papers.toArray(GradingTask[]::new)));
        Collections.reverse(papers);

        assertThat(VerdictTable.csv(new GradingTest().grade(3, papers.toArray(GradingTask[]::new))))
                .isEqualTo(first);
    }

    @Test
    void givesUpWhereNoServersCanBeHadForSeveralInARowAndKeepsWhatWasJudged() throws Exception {
        Grading grading = grading(Duration.ofMinutes(1));

        List<AttemptResult> results = grading.grade(
                List.of(
                        paper("ana", "right"),
                        paper("ben", "has-no-servers"),
                        paper("cleo", "has-no-servers"),
                        paper("dora", "has-no-servers"),
                        paper("emil", "right")),
                1,
                this::shape);

        assertThat(grading.outageReason()).contains("No server starts.");
        assertThat(grading.wasStopped()).isFalse();
        assertThat(results).extracting(AttemptResult::learner).containsExactly("ana", "ben", "cleo", "dora");
        assertThat(pretended.kept).hasSize(4);
        assertThat(pretended.closed).isEqualTo(pretended.hired);
    }

    @Test
    void addsUpWhatTheTimeWentInto() throws Exception {
        Grading grading = grading(Duration.ofMinutes(1));

        grading.grade(List.of(paper("ana", "right"), paper("ben", "unclear")), 2, this::shape);

        assertThat(grading.stageTimes().times().get(Stage.CHECKS)).isEqualTo(Duration.ofMillis(9));
        assertThat(grading.stageTimes().times()).containsKey(Stage.RECEIPT);
    }

    @Test
    void goesOnWhileOthersAreServed() throws Exception {
        Grading grading = grading(Duration.ofMinutes(1));
        WorkList.ClusterKinds shapes = task -> new WorkList.ClusterKind(task.text(), Integer.MAX_VALUE);

        List<AttemptResult> results = grading.grade(
                List.of(
                        paper("ana", "has-no-servers"),
                        paper("ben", "has-no-servers"),
                        paper("cleo", "right"),
                        paper("dora", "wrong"),
                        paper("emil", "breaks-us")),
                1,
                shapes);

        assertThat(grading.outageReason()).isEmpty();
        assertThat(results).hasSize(5);
        assertThat(pretended.examined).first().isEqualTo("zookeeper/tree has-no-servers clean");
        assertThat(pretended.examined).last().isEqualTo("zookeeper/tree has-no-servers fresh");
    }

    @Test
    void anExerciseThatComparesTimingsWaitsForOtherJobsAndKeepsNewOnesWaiting() throws Exception {
        Thread running = judgeUntilBlocked(paper("ana", "hangs"));
        pretended.hanging.await();
        Thread timed = judgeUntilBlocked(GradingTask.of("ben", LessonId.of("kafka/throughput"), "unclear-once", 1));
        Thread next = judgeUntilBlocked(paper("cy", "right"));
        List<String> meanwhile = List.copyOf(pretended.examined);

        running.interrupt();
        timed.join();
        next.join();

        assertThat(meanwhile).containsExactly("zookeeper/tree hangs clean");
        assertThat(pretended.examined)
                .endsWith(
                        "kafka/throughput unclear-once clean",
                        "kafka/throughput unclear-once fresh",
                        "zookeeper/tree right clean");
    }

    private Thread judgeUntilBlocked(GradingTask task) throws InterruptedException {
        Thread job = new Thread(new FutureTask<>(() -> {
            try (RetryingGrader judge =
                    new RetryingGrader(RESULTS, pretended::hire, Duration.ofMinutes(1), () -> false)) {
                return judge.judge(task);
            }
        }));
        job.start();
        assertThat(Eventually.holds(Duration.ofMinutes(1), () -> LockSupport.getBlocker(job) != null || !job.isAlive()))
                .isTrue();
        return job;
    }

    private List<AttemptResult> grade(int jobs, GradingTask... papers) throws Exception {
        return grading(Duration.ofMinutes(1)).grade(List.of(papers), jobs, this::shape);
    }

    private Grading grading(Duration patience) {
        return new Grading(pretended, RESULTS, pretended::hire, patience, pretended);
    }

    private WorkList.ClusterKind shape(GradingTask task) {
        return new WorkList.ClusterKind(task.exercise().track(), Integer.MAX_VALUE);
    }

    private static List<Outcome> outcomes(List<AttemptResult> results) {
        return results.stream().map(AttemptResult::verdict).toList();
    }

    private static GradingTask paper(String learner, String text) {
        return new GradingTask(
                learner, LessonId.of("zookeeper/tree"), text, text, GradingTask.seed(1, learner, "zookeeper/tree"));
    }
}
