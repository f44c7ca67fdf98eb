package quorumbook.answers;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import quorumbook.answers.Submissions.Submission;
import quorumbook.labs.Lab;
import quorumbook.labs.cluster.Availability;
import quorumbook.labs.cluster.Backend;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.repl.command.Verdicts;
import quorumbook.repl.desk.Places;
import quorumbook.repl.desk.Program;
import quorumbook.repl.grade.Examined;

/**
 * One runtime in which several exercises are proved side by side, each at a bench with a cluster of its own: much of a proof is
 * waiting for elections and sessions. {@code -Dbenches=1} proves one after the other; usually there are as many as leave
 * two processors to each, since there are two runtimes. Whoever has nothing left helps in the other hall, and at last
 * with the sittings that others have begun.
 */
final class ProofHall implements AutoCloseable {
    private static final int BENCHES =
            Integer.getInteger("benches", Math.max(1, Runtime.getRuntime().availableProcessors() / 2));
    /** What a submission takes beside the waiting that its exercise demands; only to begin with what lasts longest. */
    private static final long USUAL_MILLIS = 2_000;
    /** All benches of this JVM. */
    private static final AtomicInteger BEGUN = new AtomicInteger();

    private static final List<ProofHall> OPEN = new CopyOnWriteArrayList<>();

    /** Installed servers stand at ports that come from the seed, so all runtimes want the same. */
    private static final Semaphore ONE_BY_HAND = new Semaphore(1);

    private final String runtime;
    private final Program program;
    private final ConcurrentLinkedDeque<List<Task>> sittings;
    /** What is left of each sitting that was begun, and that several benches can share. */
    private final List<Queue<Task>> shared = new CopyOnWriteArrayList<>();

    private final List<Thread> benches = new ArrayList<>();

    /**
     * Begins at once; each task is completed when its turn has come.
     *
     * @param sittings what is judged at one bench, one after the other, each of one exercise; they are begun from both ends
     */
    ProofHall(Backend backend, List<List<Task>> sittings) {
        runtime = backend.name();
        program = Program.begin(Places.ofThisUser(), RuntimeChoice.of(runtime));
        ClassData.make(
                program,
                sittings.stream()
                        .flatMap(List::stream)
                        .map(Task::lab)
                        .distinct()
                        .toList());
        this.sittings = new ConcurrentLinkedDeque<>(sittings);
        // Counted before anybody takes one away.
        int number = Math.min(BENCHES, sittings.size());
        OPEN.add(this);
        for (int bench = 1; bench <= number; bench++) {
            // The longest are Kafka's, which want much of the machine: beside them go the shortest, of this runtime or
            // another.
            boolean longest = BEGUN.getAndIncrement() % 2 == 0;
            Thread thread = new Thread(() -> workEverywhere(longest), "proof-" + runtime + "-" + bench);
            thread.setDaemon(true);
            benches.add(thread);
            thread.start();
        }
    }

    /** One submission to be judged with the values of a seed. */
    record Task(Lab lab, Submission submission, long seed, CompletableFuture<Judged> judged) {
        /** @param seed of the values, if the submission does not say for which it was written */
        static Task of(Lab lab, Submission submission, long seed) {
            long drawn = quorumbook.repl.command.Submission.draw(lab, submission.text())
                    .orElse(seed);
            return new Task(lab, submission, drawn, new CompletableFuture<>());
        }

        /**
         * Waits until it is judged.
         *
         * @throws RuntimeException whatever kept it from being judged
         */
        Judged await() throws InterruptedException {
            try {
                return judged.get();
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException why ? why : new IllegalStateException(e.getCause());
            }
        }
    }

    /** @param took with its way to a clean cluster */
    record Judged(Submission submission, ProofBench.Tried tried, Duration took) {
        Examined examined() {
            return tried.examined();
        }

        String outcome() {
            return examined().report().outcome().name().toLowerCase(Locale.ROOT)
                    + (tried.unknown().isPresent() ? ", at the second try" : "");
        }

        String page() {
            return page(submission, examined());
        }

        /** What its author sees of the verdict; before it, if it is the lesson, which of the lesson's lines fail. */
        static String page(Submission submission, Examined examined) {
            String verdict = Verdicts.page(examined.report()).plainText();
            return submission.isTheLesson() ? failures(examined) + "\n" + verdict : verdict;
        }

        /** A line that was never run, for a limit was reached, is no better than one that failed. */
        private static String failures(Examined examined) {
            StringBuilder failures = new StringBuilder();
            for (Map.Entry<Integer, String> line : examined.failed().entrySet()) {
                String first = line.getValue().lines().findFirst().orElse("");
                failures.append("  " + line.getKey() + "  " + first + "\n");
            }
            examined.limits()
                    .forEach(limit -> failures.append("  ").append(limit).append('\n'));
            return failures.isEmpty()
                    ? "All lines of the lesson work.\n"
                    : "Lines of the lesson that fail:\n" + failures;
        }

        /** All that helps to understand a verdict that is not as due. */
        String told() {
            return "seed " + examined().report().seed() + "\n" + examined().transcript() + "\n" + page();
        }
    }

    String runtime() {
        return runtime;
    }

    /** Why the runtime cannot be used here, if it cannot. */
    static Optional<String> missing(Backend backend) {
        return backend.availability() instanceof Availability.Unavailable no
                ? Optional.of(no.why() + " " + no.remedy())
                : Optional.empty();
    }

    /** Whether {@code QUORUMBOOK_REQUIRE} lists the runtime: then its absence fails instead of skipping. */
    static boolean isRequired(Backend backend) {
        String required =
                Optional.ofNullable(System.getenv("QUORUMBOOK_REQUIRE")).orElse("");
        return Arrays.asList(required.split(",")).contains(backend.name());
    }

    /** A sitting for each exercise. */
    static List<List<Task>> longestFirst(List<Task> tasks) {
        Map<Lab, List<Task>> byExercise = new LinkedHashMap<>();
        tasks.forEach(task -> byExercise
                .computeIfAbsent(task.lab(), unused -> new ArrayList<>())
                .add(task));
        return byExercise.values().stream()
                .sorted(Comparator.comparing(ProofHall::millis).reversed())
                .toList();
    }

    private static long millis(List<Task> exercise) {
        return exercise.size()
                * (USUAL_MILLIS + exercise.get(0).lab().floor().total().toMillis());
    }

    private void workEverywhere(boolean longest) {
        work(longest);
        OPEN.forEach(hall -> hall.work(longest));
        OPEN.forEach(ProofHall::help);
    }

    /** Else a processor would idle while the last exercise is proved, which may be the longest. */
    private void help() {
        try (ProofBench bench = new ProofBench(program)) {
            shared.forEach(left -> judge(bench, left));
        }
    }

    private void work(boolean longest) {
        Supplier<@Nullable List<Task>> next = longest ? sittings::pollFirst : sittings::pollLast;
        try (ProofBench bench = new ProofBench(program)) {
            List<Task> tasks = next.get();
            while (tasks != null) {
                Queue<Task> left = new ConcurrentLinkedQueue<>(tasks);
                if (tasks.get(0).lab().cluster() instanceof HandInstalled) {
                    byHand(bench, left);
                } else {
                    shared.add(left);
                    judge(bench, left);
                }
                tasks = next.get();
            }
        }
    }

    private static void byHand(ProofBench bench, Queue<Task> tasks) {
        ONE_BY_HAND.acquireUninterruptibly();
        try {
            judge(bench, tasks);
            bench.close();
        } finally {
            ONE_BY_HAND.release();
        }
    }

    private static void judge(ProofBench bench, Queue<Task> tasks) {
        for (Task task = tasks.poll(); task != null; task = tasks.poll()) {
            long begun = System.nanoTime();
            try {
                ProofBench.Tried tried = bench.examine(task.lab(), task.submission(), task.seed());
                task.judged()
                        .complete(new Judged(task.submission(), tried, Duration.ofNanos(System.nanoTime() - begun)));
            } catch (InterruptedException e) {
                // The hall is being closed: those that follow end here as well.
                Thread.currentThread().interrupt();
                task.judged().completeExceptionally(e);
            } catch (RuntimeException | Error e) {
                task.judged().completeExceptionally(e);
            }
        }
    }

    /** Ends all servers; what is not judged by then never is. */
    @Override
    public void close() {
        OPEN.remove(this);
        sittings.clear();
        shared.clear();
        benches.forEach(Thread::interrupt);
        program.close();
    }
}
