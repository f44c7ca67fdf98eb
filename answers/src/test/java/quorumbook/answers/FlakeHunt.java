package quorumbook.answers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import quorumbook.answers.FlakeTable.Row;
import quorumbook.answers.ProofHall.Judged;
import quorumbook.answers.ProofHall.Task;
import quorumbook.answers.Submissions.Submission;
import quorumbook.labs.Lab;
import quorumbook.labs.Verdict.Outcome;
import quorumbook.labs.cluster.Backend;
import quorumbook.labs.cluster.Backends;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.repl.command.Verdicts;

/**
 * The whole proof again and again, with other values for right answers each time: {@code mvn -Pflake-hunt verify
 * -Dtimes=20}. One verdict that differs fails the hunt, after its last run. A hunt that was ended goes on
 * with {@code -Dgo.on=true}. It hunts in each runtime that is there, or in one: {@code -Druntime=containers}.
 *
 * <p>With {@code -Dburners=2} two processors are kept busy beside it. Then nobody has to be able to tell: a verdict may be
 * unknown, and still none may be wrong.
 */
class FlakeHunt {
    private static final Path TABLE = Answers.FOLDER.resolve("target/flake-hunt.md");
    private static final int TIMES = Integer.getInteger("times", 20);
    private static final int BURNERS = Integer.getInteger("burners", 0);
    /** One for each load: a hunt goes on only under that with which it began. */
    private static final Path JOURNAL =
            Answers.FOLDER.resolve("target/flake-hunt" + (BURNERS > 0 ? "-burners-" + BURNERS : "") + ".jsonl");
    /** Whether somebody has ended the hunt, and its servers with it: what was judged since then is left for the next one. */
    private static volatile boolean ended;

    @Test
    void noVerdictDiffersFromRunToRun() throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> ended = true, "hunt-ended"));
        List<Backend> backends = backends();
        Assumptions.assumeFalse(backends.isEmpty(), "SKIPPED: no servers can run here");
        FlakeJournal journal =
                Boolean.getBoolean("go.on") ? FlakeJournal.goingOn(JOURNAL) : FlakeJournal.begun(JOURNAL);
        try (Burners burning = Burners.start(BURNERS)) {
            prove(backends, journal);
            assertThat(burning.processes()).as("what kept processors busy").allMatch(Process::isAlive);
        }
        FlakeTable table = table(journal);
        assertThat(table.firstFlake()).as("%s has the table", TABLE).isEmpty();
    }

    /** One that is asked for by name has to be there: a hunt that was skipped would look like one that found nothing. */
    private static List<Backend> backends() {
        RuntimeChoice choice = RuntimeChoice.of(System.getProperty("runtime", RuntimeChoice.AUTO.word()));
        if (choice != RuntimeChoice.AUTO) {
            return List.of(Backends.choose(choice).backend());
        }
        return Backends.all().stream()
                .filter(backend -> ProofHall.missing(backend).isEmpty())
                .toList();
    }

    private static FlakeTable table(FlakeJournal journal) {
        return new FlakeTable(TIMES, BURNERS, journal.rows());
    }

    /** In all runtimes at once; what an earlier hunt has judged is not judged again. */
    private static void prove(List<Backend> backends, FlakeJournal journal) {
        Map<Integer, List<CompletableFuture<Void>>> rows = new TreeMap<>();
        List<ProofHall> halls = new ArrayList<>();
        try {
            for (Backend backend : backends) {
                Deque<List<Task>> sittings = new ArrayDeque<>();
                for (int run = TIMES; run >= 1; run--) {
                    List<Task> tasks = tasks(run, backend.name(), journal);
                    rows.computeIfAbsent(run, unused -> new ArrayList<>())
                            .addAll(noted(run, backend.name(), tasks, journal));
                    around(sittings, ProofHall.longestFirst(tasks));
                }
                halls.add(new ProofHall(backend, List.copyOf(sittings)));
            }
            rows.forEach((run, of) -> {
                CompletableFuture.allOf(of.toArray(CompletableFuture[]::new)).join();
                System.out.println(table(journal).line(run));
            });
        } finally {
            halls.forEach(ProofHall::close);
        }
    }

    /** A hall begins at both ends: there are the longest and the shortest of the first run, then those of the second. */
    private static void around(Deque<List<Task>> later, List<List<Task>> longestFirst) {
        int half = longestFirst.size() / 2;
        for (int i = half - 1; i >= 0; i--) {
            later.addFirst(longestFirst.get(i));
        }
        longestFirst.subList(half, longestFirst.size()).forEach(later::addLast);
    }

    private static List<CompletableFuture<Void>> noted(
            int run, String runtime, List<Task> tasks, FlakeJournal journal) {
        return tasks.stream()
                .map(task -> task.judged().<Void>handle((judged, why) -> {
                    if (!ended) {
                        journal.add(row(run, runtime, task, judged, why));
                        write(table(journal));
                    }
                    return null;
                }))
                .toList();
    }

    private static List<Task> tasks(int run, String runtime, FlakeJournal journal) {
        return tasks(run).stream()
                .filter(task ->
                        !journal.has(run, runtime, name(task), task.submission().name()))
                .toList();
    }

    private static List<Task> tasks(int run) {
        List<Task> tasks = new ArrayList<>();
        for (Lab lab : Submissions.labs()) {
            for (Submission submission : Submissions.of(lab)) {
                long seed = submission.isRight() ? submission.seed() + run - 1 : submission.seed();
                tasks.add(Task.of(lab, submission, seed));
            }
        }
        return tasks;
    }

    private static String name(Task task) {
        return task.lab().id().toString();
    }

    private static Row row(int run, String runtime, Task task, @Nullable Judged judged, @Nullable Throwable why) {
        return new Row(
                run,
                runtime,
                name(task),
                task.submission().name(),
                judged == null ? Duration.ZERO : judged.took(),
                judged == null ? "error" : judged.outcome(),
                judged == null
                        ? Optional.of(String.valueOf(why))
                        : wrong(task.submission(), judged)
                                .map(what -> what + "\n\n" + judged.told() + "\n\nThe history is in "
                                        + KeptHistories.keepFlake(
                                                run,
                                                runtime,
                                                task.submission(),
                                                judged.examined().report())));
    }

    /** What differs from what the proof demands, if anything. */
    private static Optional<String> wrong(Submission submission, Judged judged) {
        Outcome outcome = judged.examined().report().outcome();
        if (BURNERS > 0 && outcome == Outcome.UNKNOWN) {
            return Optional.empty();
        }
        if (outcome != submission.due()) {
            return Optional.of("the verdict is " + judged.outcome() + ", not " + submission.due());
        }
        Optional<String> check = submission.caughtBy();
        if (check.isPresent() && !Verdicts.failed(judged.examined().report()).contains(check.get())) {
            return Optional.of("check " + check.get() + " does not refuse it");
        }
        return submission.page().flatMap(file -> Approved.difference(file, judged.page()));
    }

    private static synchronized void write(FlakeTable table) {
        try {
            Files.createDirectories(TABLE.getParent());
            Files.writeString(TABLE, table.markdown());
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot write " + TABLE, e);
        }
    }
}
