package quorumbook.repl.cli.terminal;

import static org.assertj.core.api.Assertions.fail;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.repl.testing.Checkout;

/** A window of a real terminal with a program in it: keys go in, the screen is looked at. */
final class Tmux implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final String socket;

    private Tmux(String socket) {
        this.socket = socket;
    }

    static boolean isInstalled() {
        try {
            return new ProcessBuilder("tmux", "-V").start().waitFor() == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Runs the pretended workbook in a window of 80 columns and 24 rows. */
    static Tmux pretended(Path folder, Map<String, String> environment, String... jvmOptions) {
        return running(
                folder,
                environment,
                List.of(jvmOptions),
                PretendMain.class.getName(),
                folder.resolve("history").toString());
    }

    /** Runs the workbook itself, with all that it keeps in that folder, in a larger window. */
    static Tmux workbook(Path folder, RuntimeChoice runtime) {
        return workbook(folder, runtime, true);
    }

    /** @param deferWelcome whether the first lesson's servers wait for their first use, which they do not for a learner */
    static Tmux workbook(Path folder, RuntimeChoice runtime, boolean deferWelcome) {
        Map<String, String> environment = Map.of(
                "QUORUMBOOK_DATA", folder.resolve("data").toString(),
                "QUORUMBOOK_STATE", folder.resolve("state").toString(),
                "QUORUMBOOK_RUNTIME", runtime.word());
        String home = "-Dquorumbook.home=" + Checkout.HOME;
        return running(
                        folder,
                        environment,
                        List.of(home, "-Dquorumbook.deferWelcome=" + deferWelcome),
                        "quorumbook.repl.Main")
                .resize(100, 60);
    }

    private static Tmux running(
            Path folder, Map<String, String> environment, List<String> jvmOptions, String... program) {
        Tmux tmux = new Tmux(folder.resolve("tmux-" + System.nanoTime()).toString());
        List<String> command = new ArrayList<>(List.of("env", "-u", "VISUAL", "-u", "EDITOR", "LC_ALL=C.UTF-8"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC"));
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(program));
        String line = command.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
        tmux.run(
                "-f",
                "/dev/null",
                "-u",
                "new-session",
                "-d",
                "-x",
                "80",
                "-y",
                "24",
                "exec " + line,
                ";",
                "set",
                "remain-on-exit",
                "on");
        return tmux;
    }

    /** The program in the window: no shell is left between. */
    ProcessHandle process() {
        return program().orElseThrow();
    }

    private Optional<ProcessHandle> program() {
        return hasEnded()
                ? Optional.empty()
                : ProcessHandle.of(Long.parseLong(run("display-message", "-p", "#{pane_pid}")));
    }

    /** Whether that program has ended. For the system it may go on as a zombie: tmux collects its children in its own time. */
    boolean hasEnded() {
        return run("display-message", "-p", "#{pane_dead}").equals("1");
    }

    /** Types text, letter by letter. */
    Tmux type(String text) {
        // A semicolon at the end would be tmux's own.
        run("send-keys", "-l", text.endsWith(";") ? text.substring(0, text.length() - 1) + "\\;" : text);
        return this;
    }

    /** Presses keys by their names: Enter, C-c, Tab, Up. */
    Tmux press(String... keys) {
        List<String> arguments = new ArrayList<>(List.of("send-keys"));
        arguments.addAll(List.of(keys));
        run(arguments.toArray(String[]::new));
        return this;
    }

    Tmux enter(String text) {
        return type(text).press("Enter");
    }

    /** Pastes as a terminal with bracketed paste does. */
    Tmux paste(String text) {
        run("set-buffer", text);
        run("paste-buffer", "-p");
        return this;
    }

    Tmux resize(int columns, int rows) {
        run("resize-window", "-x", Integer.toString(columns), "-y", Integer.toString(rows));
        return this;
    }

    /** The rows of the window as they are now, without the blanks at their ends. */
    List<String> screen() {
        return Arrays.stream(run("capture-pane", "-p").split("\n", -1))
                .map(String::stripTrailing)
                .toList();
    }

    /** The rows with what they are painted with. */
    String painted() {
        return run("capture-pane", "-p", "-e");
    }

    /** Waits for a screen; shows the last one if it does not come. */
    List<String> see(String what, Predicate<List<String>> wanted) {
        return await(
                this::screen, wanted, last -> "not seen: " + what + "; the screen was\n" + String.join("\n", last));
    }

    private static <T> T await(Supplier<T> probe, Predicate<T> wanted, Function<T, String> failure) {
        try {
            Eventually.Sight<T> sight = Eventually.look(PATIENCE, probe::get, wanted);
            if (!sight.satisfied()) {
                fail(failure.apply(probe.get()));
            }
            return sight.value();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the window", e);
        }
    }

    /** Waits until these rows follow each other somewhere. */
    List<String> seeRows(String... rows) {
        String wanted = String.join("\n", rows);
        return see(
                "the rows\n" + wanted,
                screen -> ("\n" + String.join("\n", screen) + "\n").contains("\n" + wanted + "\n"));
    }

    private String run(String... arguments) {
        List<String> command = new ArrayList<>(List.of("tmux", "-S", socket));
        command.addAll(List.of(arguments));
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new IllegalStateException(String.join(" ", arguments) + ": " + output);
            }
            return output.endsWith("\n") ? output.substring(0, output.length() - 1) : output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while asking tmux", e);
        }
    }

    /** Ends the program in the given way, and waits for it and for the processes that it has started. */
    void endBy(Runnable ending) {
        List<ProcessHandle> all = program().stream()
                .flatMap(program -> Stream.concat(Stream.of(program), program.descendants()))
                .toList();
        ending.run();
        // A zombie counts as alive, but has no command.
        await(
                () -> all.stream()
                        .filter(each -> each.info().command().isPresent())
                        .toList(),
                List::isEmpty,
                left -> "these processes have not ended: " + left);
    }

    /** Closes the window. It waits because a workbook still writes to the test's folder while it ends. */
    @Override
    public void close() {
        endBy(() -> run("kill-server"));
    }
}
