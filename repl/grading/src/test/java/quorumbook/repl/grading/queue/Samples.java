package quorumbook.repl.grading.queue;

import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import quorumbook.labs.Lab;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.result.Engine;
import quorumbook.repl.grading.run.GradedRun;
import quorumbook.repl.grading.run.GradingTask;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.run.RetryingGrader;
import quorumbook.repl.grading.run.RunEvidence;
import quorumbook.repl.grading.run.RunResult;
import quorumbook.repl.grading.run.Runner;
import quorumbook.repl.grading.run.Stage;
import quorumbook.repl.grading.run.StageTimes;
import quorumbook.repl.testing.Checkout;

/** Papers of {@code zookeeper/tree}, judged without servers: the text says what becomes of each. */
public final class Samples {
    public static final CourseContent BOOK = Checkout.BOOK;
    public static final LessonId TREE = LessonId.of("zookeeper/tree");
    public static final GraderVersion VERSION = GraderVersion.of("1.0.0", BOOK);
    public static final Duration LIMIT = Duration.ofMinutes(5);
    public static final RunTopics RUN = new RunTopics(VERSION, "0123456789", 1);

    private Samples() {}

    public static Results results(String sandbox) {
        return new Results(BOOK, new Engine("1.0.0", "3", "4", "3", "processes", sandbox, "17"), Clock.systemUTC());
    }

    public static GradingTask paper(String learner, String text) {
        return GradingTask.of(learner, TREE, text, 7);
    }

    public static Job job(GradingTask task) {
        return Job.of(task, LIMIT, VERSION);
    }

    public static GradedRun judge(GradingTask task) throws InterruptedException {
        try (RetryingGrader judge = new RetryingGrader(results("none"), Fake::new, LIMIT, () -> false)) {
            return judge.judge(task);
        }
    }

    public static JobResult result(GradingTask task, String worker) throws InterruptedException {
        GradedRun graded = judge(task);
        return new JobResult(job(task).id(), worker, graded.record(), graded.stageTimes());
    }

    /** Four megabytes that do not compress much, the same each time. */
    public static Map<String, String> largeLogs() {
        Random random = new Random(1);
        Map<String, String> logs = new TreeMap<>();
        for (int server = 1; server <= 20; server++) {
            byte[] noise = new byte[150_000];
            random.nextBytes(noise);
            logs.put("zk" + server, Base64.getEncoder().encodeToString(noise));
        }
        return logs;
    }

    /** Knows {@code wrong}, {@code unclear}, {@code large} and {@code no servers}; any other text passes. */
    public static class Fake implements Runner {
        @Override
        public RunResult run(GradingTask task, Runner.Servers servers) throws InterruptedException {
            String text = task.text();
            long seed = task.seed();
            Verdict verdict = switch (text) {
                case "wrong" -> Verdict.fail("one", "none", "zk ls /");
                case "unclear" -> Verdict.unknown("nobody answered", "again");
                case "no servers" -> throw new ClusterException("No server starts.");
                default -> Verdict.pass("it is there");
            };
            Lab lab = BOOK.lab(task.exercise()).orElseThrow();
            History history = new History(new Given(seed, Map.of("root", "/größe")), List.of());
            Report report = new Report(
                    lab.id(),
                    seed,
                    lab.checks().stream()
                            .map(check -> new Report.Judged(check, verdict))
                            .toList(),
                    history);
            return new RunResult.Judged(new RunEvidence(
                    report,
                    "输出",
                    new TreeMap<>(),
                    List.of(),
                    List.of(),
                    Duration.ofMillis(5),
                    StageTimes.empty().plus(Stage.CHECKS, Duration.ofMillis(3)),
                    text.equals("large") ? largeLogs() : Map.of("zk1", "INFO ready\n")));
        }

        @Override
        public void close() {}
    }
}
