package quorumbook.repl.cli.terminal;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.RuntimeChoice;

/** A real workbook in a terminal, for the tests of other packages. */
public final class WorkbookWindow implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Tmux tmux;
    private boolean closed;

    private WorkbookWindow(Tmux tmux) {
        this.tmux = tmux;
    }

    /** Starts it with its data in that folder. Without tmux the test is skipped. */
    public static WorkbookWindow open(Path folder) throws IOException {
        assumeTrue(Tmux.isInstalled(), "tmux is not installed");
        return new WorkbookWindow(Tmux.workbook(Files.createDirectories(folder), RuntimeChoice.PROCESSES));
    }

    /** Types a line in place of the one that the lesson offers, and waits until the window shows the answer. */
    public WorkbookWindow enter(String line, String answer) throws InterruptedException {
        tmux.press("C-e", "C-u").enter(line);
        return see(answer);
    }

    public WorkbookWindow see(String text) throws InterruptedException {
        if (!Eventually.holds(PATIENCE, () -> text().contains(text))) {
            throw new AssertionError("not seen: " + text + "\n" + String.join("\n", tmux.screen()));
        }
        return this;
    }

    /** The window's rows as one line. */
    public String text() {
        return String.join(" ", tmux.screen()).replaceAll("\\s+", " ");
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        tmux.close();
    }
}
