package quorumbook.repl.cli.bench;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import quorumbook.labs.io.DaemonThreads;

/** Runs a program in a pseudo-terminal, using {@code script} of util-linux. The benchmark types into it and reads its output. */
final class PseudoTerminal implements AutoCloseable {
    /** Sets the terminal's size, with so many rows that the program's first output never starts the pager. */
    private static final String SIZE = "stty cols 100 rows 300; ";

    private static final Pattern ESCAPES =
            Pattern.compile("\u001b\\[[0-9;?]*[ -/]*[@-~]|\u001b\\][^\u0007\u001b]*(\u0007|\u001b\\\\)"
                    + "|\u001b[()][A-Z0-9]|\u001b[=>78]|[\r\u0000\u0007\u0008]");

    private final Process process;
    private final long startNanos;
    private final StringBuilder output = new StringBuilder();
    private long lastOutputAt;
    private boolean hasEnded;

    private PseudoTerminal(Process process, long startNanos) {
        this.process = process;
        this.startNanos = startNanos;
    }

    static PseudoTerminal start(List<String> command, Map<String, String> environment, Path folder) throws IOException {
        String quoted = command.stream()
                .map(word -> "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
        ProcessBuilder builder = new ProcessBuilder("script", "-qfc", SIZE + "exec " + quoted, "/dev/null")
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().putAll(environment);
        long startNanos = System.nanoTime();
        PseudoTerminal terminal = new PseudoTerminal(builder.start(), startNanos);
        DaemonThreads.start("pseudo-terminal", terminal::readOutput);
        return terminal;
    }

    private void readOutput() {
        try (InputStream raw = process.getInputStream();
                Reader in = new InputStreamReader(raw, StandardCharsets.UTF_8)) {
            char[] chunk = new char[8192];
            for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
                append(new String(chunk, 0, read));
            }
        } catch (IOException e) {
            append("\n" + e);
        }
        end();
    }

    private synchronized void append(String text) {
        output.append(text);
        lastOutputAt = System.nanoTime();
        notifyAll();
    }

    private synchronized void end() {
        hasEnded = true;
        notifyAll();
    }

    /** Waits until the output matches. Returns the nanoseconds from the program's start until the latest output arrived. */
    synchronized long await(Pattern pattern, Duration timeout) throws InterruptedException, TimeoutException {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!pattern.matcher(plainOutput()).find()) {
            long left = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime());
            if (hasEnded || left <= 0) {
                throw new TimeoutException("'" + pattern + "' did not appear; on the screen was: " + plainOutput());
            }
            wait(left);
        }
        return lastOutputAt - startNanos;
    }

    synchronized void forgetOutput() {
        output.setLength(0);
    }

    private String plainOutput() {
        return ESCAPES.matcher(output).replaceAll("");
    }

    void type(String text) throws IOException {
        OutputStream out = process.getOutputStream();
        out.write(text.getBytes(StandardCharsets.UTF_8));
        out.flush();
    }

    /** Waits up to ten seconds for the program, which the caller has told to exit. If it still runs, kills it and its descendants. */
    @Override
    public void close() {
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.descendants().forEach(ProcessHandle::destroyForcibly);
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
