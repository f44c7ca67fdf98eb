package quorumbook.repl.grading.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import quorumbook.labs.await.Eventually;
import quorumbook.repl.grading.run.GradeProcess;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.testing.Checkout;

/** A class of {@code zookeeper/tree} submissions, and the real processes that grade it. Closing it ends them all. */
final class Room implements AutoCloseable {
    private final Path folder;
    private final List<GradeProcess> started = new ArrayList<>();

    Room(Path folder) {
        this.folder = folder;
    }

    /** Hands in one of our answers, after the given lines. */
    void handIn(String learner, String answer, String before) throws IOException {
        Path file = Files.createDirectories(folder.resolve("class").resolve(learner))
                .resolve("tree.jsh");
        Files.writeString(
                file, before + Files.readString(Checkout.HOME.resolve("answers/zookeeper/tree/" + answer + ".jsh")));
    }

    /**
     * Ana's and Dora's answers are right, and Cy's is wrong. Ben's is right, and waits in the middle until {@link
     * #openGate}.
     */
    void handInClass() throws IOException {
        Files.createDirectories(folder.resolve("starts"));
        handIn("ana", "answer", "");
        handIn("ben", "answer", """
            // time limit: 200 s
            Files.createTempFile(Path.of("%s"), "", "");
            while (!Files.exists(Path.of("%s"))) { Thread.sleep(50); }
            """.formatted(folder.resolve("starts"), folder.resolve("gate")));
        handIn("cy", "wrong/value-cut-at-its-blank", "");
        handIn("dora", "answer-by-code", "");
    }

    /** How often Ben's submission has begun to run. */
    long starts() throws IOException {
        try (Stream<Path> starts = Files.list(folder.resolve("starts"))) {
            return starts.count();
        }
    }

    void openGate() throws IOException {
        Files.writeString(folder.resolve("gate"), "");
    }

    Path out() {
        return folder.resolve("out");
    }

    Path workerFile() {
        return folder.resolve("state/queue/worker.properties");
    }

    GradeProcess grade(String... options) throws IOException {
        return gradeInto(out(), options);
    }

    GradeProcess gradeInto(Path out, String... options) throws IOException {
        return start(
                List.of(
                        "grade",
                        folder.resolve("class").toString(),
                        "--exercise",
                        "tree",
                        "--seed",
                        "7",
                        "--answer",
                        "verdict=stands",
                        "--out",
                        out.toString()),
                options);
    }

    GradeProcess worker(String queue, String... options) throws IOException {
        return start(List.of("worker", "--jobs", "1", "--queue", queue), options);
    }

    GradeProcess start(List<String> arguments, String... more) throws IOException {
        GradeProcess process = GradeProcess.start(
                folder, Stream.concat(arguments.stream(), Stream.of(more)).toArray(String[]::new));
        started.add(process);
        return process;
    }

    void awaitWords(GradeProcess process, String words) throws IOException, InterruptedException {
        await(() -> process.said().contains(words) || !process.process().isAlive());
        assertThat(process.said()).contains(words);
    }

    void await(Callable<Boolean> condition) throws IOException, InterruptedException {
        boolean holds = Eventually.look(TestBroker.TIMEOUT, Duration.ofMillis(100), condition, Boolean::booleanValue)
                .satisfied();
        assertThat(holds).as(said()).isTrue();
    }

    void awaitExit(GradeProcess process, int code) throws IOException, InterruptedException {
        await(() -> !process.process().isAlive());
        assertThat(process.exitCode()).as(said()).isEqualTo(code);
    }

    private String said() throws IOException {
        StringBuilder all = new StringBuilder();
        for (GradeProcess process : started) {
            all.append(process.process().pid())
                    .append(": ")
                    .append(process.said())
                    .append('\n');
        }
        return all.toString();
    }

    /** Every receipt in the output folder, such as {@code ana PASS}. */
    List<String> receipts() throws IOException {
        try (Store store = Store.open(out())) {
            assertThat(store.remarks()).isEmpty();
            return store.all().stream()
                    .map(result -> result.learner() + " " + result.verdict())
                    .toList();
        }
    }

    /** Each job is recorded exactly once, with the verdict that its answer declares. */
    void assertClassIsGraded() throws IOException {
        assertThat(receipts()).containsExactly("ana PASS", "ben PASS", "cy FAIL", "dora PASS");
    }

    static void signal(String name, GradeProcess process) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder(
                                "kill",
                                "-" + name,
                                Long.toString(process.process().pid()))
                        .start()
                        .waitFor())
                .isZero();
    }

    /** The servers must end with the processes that started them, even after SIGKILL. */
    @Override
    public void close() throws IOException, InterruptedException {
        for (GradeProcess process : started) {
            process.process().destroyForcibly().waitFor();
        }
        if (!started.isEmpty()) {
            List<String> runs = started.get(0).runs();
            await(() -> GradeProcess.servers(runs).isEmpty());
        }
    }
}
