package quorumbook.repl.grading.run;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import quorumbook.labs.LabId;
import quorumbook.labs.Report;
import quorumbook.labs.Verdict;
import quorumbook.labs.catalogue.Catalogue;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.history.Given;
import quorumbook.labs.history.History;
import quorumbook.lessons.LessonId;
import quorumbook.repl.grading.result.AttemptResult;

/** A class and its runners without a server: each text says what becomes of it. */
final class Pretended implements Grading.ResultStore, Grading.ProgressListener {
    final List<String> examined = Collections.synchronizedList(new ArrayList<>());
    final Map<String, AttemptResult> kept = Collections.synchronizedMap(new HashMap<>());
    final List<AttemptResult> told = Collections.synchronizedList(new ArrayList<>());
    final List<GradingProgress> courses = Collections.synchronizedList(new ArrayList<>());
    final CountDownLatch hanging = new CountDownLatch(1);
    BooleanSupplier serversCanStart = () -> true;
    int hired;
    int closed;

    synchronized Runner hire() {
        hired++;
        return new Pretender();
    }

    private final class Pretender implements Runner {
        @Override
        public RunResult run(GradingTask task, Runner.Servers servers) throws InterruptedException {
            String submission = task.text();
            String ground = servers == Runner.Servers.NEW ? "fresh" : "clean";
            examined.add(task.exercise() + " " + submission + " " + ground);
            boolean noServers = submission.equals("has-no-servers")
                    || (submission.equals("partly-unclear-then-no-servers") && servers == Runner.Servers.NEW);
            return noServers
                    ? new RunResult.NoServers("No server starts.")
                    : judged(task.exercise(), submission, task.seed(), ground);
        }

        @Override
        public boolean canStartServers() {
            return serversCanStart.getAsBoolean();
        }

        private RunResult judged(LessonId exercise, String text, long seed, String ground) throws InterruptedException {

            Verdict verdict = switch (text) {
                case "right" -> Verdict.pass("it is there");
                case "wrong", "doubtful" -> Verdict.fail("one", "none", "zk ls /");
                case "unclear", "partly-unclear", "partly-unclear-then-no-servers" ->
                    Verdict.unknown("nobody answered", "again");
                case "busy" -> Verdict.unknown("the machine is too busy", "again");
                case "doubtful-once" ->
                    ground.equals("fresh") ? Verdict.pass("it is there") : Verdict.fail("one", "none", "zk ls /");
                case "unclear-once", "partly-unclear-once" ->
                    ground.equals("fresh") ? Verdict.pass("it is there") : Verdict.unknown("why", "again");
                case "breaks-us" -> throw new ClusterException("No cluster could be started.");
                case "kills-us" -> throw new OutOfMemoryError("pretended");
                case "hangs" -> {
                    hanging.countDown();
                    new CountDownLatch(1).await();
                    yield Verdict.pass("never");
                }
                default -> throw new IllegalArgumentException(text);
            };
            // The first check fails with what made the others unknown.
            Verdict first = text.startsWith("partly") && ground.equals("clean")
                    ? Verdict.fail("one", "none", "zk ls /")
                    : verdict;
            LabId lab = LabId.of(exercise.toString());
            Report report = new Report(
                    lab,
                    seed,
                    Catalogue.of(lab).checks().stream()
                            .map(check -> new Report.Judged(check, check.needs().isEmpty() ? first : verdict))
                            .toList(),
                    new History(new Given(seed, Map.of()), List.of()));
            RunEvidence seen = new RunEvidence(
                    report,
                    "",
                    new TreeMap<>(),
                    List.of(),
                    List.of(),
                    Duration.ofMillis(5),
                    StageTimes.empty().plus(Stage.CHECKS, Duration.ofMillis(3)),
                    Map.of("zk1", "INFO all is well\n"));
            if (text.equals("doubtful") || text.equals("doubtful-once") && ground.equals("clean")) {
                return new RunResult.Inconclusive("The machine was too busy.", seen);
            }
            return new RunResult.Judged(seen);
        }

        @Override
        public void close() {
            synchronized (Pretended.this) {
                closed++;
            }
        }
    }

    @Override
    public Optional<AttemptResult> finished(GradingTask task) {
        return Optional.ofNullable(kept.get(key(task)));
    }

    @Override
    public void store(GradingTask task, GradedRun graded) {
        kept.put(key(task), graded.result());
    }

    private static String key(GradingTask task) {
        return task.learner() + " " + task.exercise() + " " + task.sha256() + " " + task.seed();
    }

    @Override
    public void onProgress(GradingProgress progress) {
        courses.add(progress);
    }

    @Override
    public void judged(AttemptResult result) {
        told.add(result);
    }
}
