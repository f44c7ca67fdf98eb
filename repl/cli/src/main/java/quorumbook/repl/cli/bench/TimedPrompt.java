package quorumbook.repl.cli.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import quorumbook.repl.proof.Answer;
import quorumbook.repl.runtime.AppContext;
import quorumbook.repl.workbook.Journal;

/** Drives and times the prompt, in its own pseudo-terminal, with one exercise open. */
final class TimedPrompt implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final PseudoTerminal terminal;
    private final Path data;
    private long lastInputNanos;

    private TimedPrompt(PseudoTerminal terminal, Path data) {
        this.terminal = terminal;
        this.data = data;
    }

    /** Opens the answer's exercise with the answer's seed. The learner's data is in {@code app}'s run folder, and is deleted with it. */
    static TimedPrompt start(AppContext app, Answer answer) throws IOException {
        Path data = Files.createTempDirectory(Files.createDirectories(app.run().folder()), "learner");
        Journal.at(data.resolve(app.places().journal().getFileName()))
                .append(new Journal.Entry(
                        Instant.now(), "opened", answer.exercise().toString(), Long.toString(answer.seed())));
        Map<String, String> environment = Map.of(
                "JAVA_HOME", System.getProperty("java.home"),
                "TERM", "xterm-256color",
                "QUORUMBOOK_LANG", "en",
                "QUORUMBOOK_RUNTIME", app.chosenRuntime().backend().name(),
                "QUORUMBOOK_DATA", data.toString(),
                "QUORUMBOOK_STATE", app.places().state().toString());
        return new TimedPrompt(
                PseudoTerminal.start(
                        List.of(StartUpBenchmark.launcher(app.places()).toString()),
                        environment,
                        app.places().home()),
                data);
    }

    /** Waits for the prompt, and runs the answer as a file. */
    void load(Answer answer) throws IOException, InterruptedException, TimeoutException {
        String prompt = answer.exercise().name() + "> ";
        await(prompt);
        enter("/open " + Files.writeString(data.resolve("answer.jsh"), answer.text() + "\n\"load\" + \"ed!\"\n"));
        await("(?s)loaded!.*" + prompt);
    }

    void enter(String line) throws IOException {
        terminal.forgetOutput();
        lastInputNanos = System.nanoTime();
        terminal.type(line + "\r");
    }

    /** Waits for output that matches {@code regex}, and returns the seconds since the last input. */
    double await(String regex) throws InterruptedException, TimeoutException {
        terminal.await(Pattern.compile(regex), TIMEOUT);
        return Unit.SECONDS.of(System.nanoTime() - lastInputNanos);
    }

    @Override
    public void close() throws IOException {
        try (terminal) {
            terminal.type("/exit\r");
        }
    }
}
