package quorumbook.repl.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Progress;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Book;
import quorumbook.repl.runtime.Program;
import quorumbook.repl.workbook.Step;

/** A learner solves an exercise on one broker, reads for ten seconds, and moves on to a lesson that needs three new brokers. */
final class NextLesson implements Contest {
    private static final Figure NEXT = new Figure(
            "next-lesson", "/next to usable servers, 10 s after a pass", Unit.SECONDS, new Goal.Below(1));
    private static final LessonId SOLVED = LessonId.parse("kafka/first-client").orElseThrow();
    private static final Duration READING = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Program program;
    private final Book book;
    private final Optional<Path> baseline = Optional.ofNullable(System.getProperty("quorumbook.bench.baseline"))
            .map(folder -> Path.of(folder).toAbsolutePath());

    NextLesson(Program program, Book book) {
        this.program = program;
        this.book = book;
    }

    @Override
    public List<Figure> figures() {
        return List.of(NEXT);
    }

    @Override
    public String opponent() {
        return baseline.map(folder -> "the checkout in " + folder).orElse("");
    }

    @Override
    public Optional<String> hindrance() {
        return new StartUp(program, "").hindrance();
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) {
        progress.phase("making the servers' class-data archives where there are none, which takes a minute");
        program.chosen().backend().warm(program.run());
    }

    @Override
    public Map<String, Double> ours(Set<String> wanted) throws Exception {
        return measure(program.places().home());
    }

    @Override
    public Map<String, Double> other(Set<String> wanted) throws Exception {
        return baseline.isPresent() ? measure(baseline.get()) : Map.of();
    }

    private Map<String, Double> measure(Path home) throws IOException, InterruptedException, TimeoutException {
        Path data = Files.createTempDirectory(Files.createDirectories(program.run().folder()), "next-lesson");
        Map<String, String> environment = Map.of(
                "JAVA_HOME", System.getProperty("java.home"),
                "TERM", "xterm-256color",
                "QUORUMBOOK_LANG", "en",
                "QUORUMBOOK_RUNTIME", program.chosen().backend().name(),
                "QUORUMBOOK_DATA", data.toString(),
                "QUORUMBOOK_STATE", program.places().state().toString());
        try (PseudoTerminal terminal =
                PseudoTerminal.start(List.of(home.resolve("quorumbook").toString()), environment, home)) {
            terminal.await(Pattern.compile("first-steps> "), TIMEOUT);
            // From the last part, /next leaves the lesson.
            enter(terminal, "/goto " + SOLVED + " " + Step.of(book.lesson(SOLVED)).size(), "first-client> ");
            enter(terminal, "/open answers/" + SOLVED + "/answer.jsh", "(?s)method readAll.*first-client> ");
            enter(terminal, "/check", "Solved\\.");
            Eventually.pause(READING, "the learner reads");

            long begun = System.nanoTime();
            enter(terminal, "/next", "topics-and-order> ");
            // A prediction waits for the servers, but not for a JVM of the learner's.
            enter(terminal, "/predict order-within partition", "Locked in");
            double seconds = Unit.SECONDS.of(System.nanoTime() - begun);
            terminal.type("/exit\r");
            return Map.of(NEXT.name(), seconds);
        }
    }

    private static void enter(PseudoTerminal terminal, String line, String reply)
            throws IOException, InterruptedException, TimeoutException {
        terminal.type(line + "\r");
        terminal.await(Pattern.compile(reply), TIMEOUT);
    }

    /** The data folders are deleted with the run's folder. */
    @Override
    public void close() {}
}
