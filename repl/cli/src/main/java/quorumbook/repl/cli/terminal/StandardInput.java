package quorumbook.repl.cli.terminal;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jline.terminal.spi.SystemStream;
import quorumbook.labs.io.DaemonThreads;

/** Detects whether standard input has a script or is empty, as under {@code nohup}, without consuming any of it. */
public final class StandardInput {
    /** An empty input reports its end at once. A pipe that is silent for this long is not empty: its writer may be waiting for output. */
    private static final long SILENCE_SECONDS = 2;

    private final BufferedReader reader;
    private CompletableFuture<Boolean> hasEnded = CompletableFuture.completedFuture(false);

    public StandardInput(InputStream in) {
        reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    /**
     * Whether standard input is a terminal. On macOS {@code nohup} redirects only the output, and a background job that reads the terminal
     * is stopped by the system.
     */
    public static boolean isTerminal() {
        return Terminals.provider().isSystemStream(SystemStream.Input);
    }

    public boolean isEmpty() {
        hasEnded = CompletableFuture.supplyAsync(this::isAtEnd, peek -> DaemonThreads.start("quorumbook-input", peek));
        return hasEnded.copy()
                .completeOnTimeout(false, SILENCE_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private boolean isAtEnd() {
        try {
            reader.mark(1);
            boolean isAtEnd = reader.read() < 0;
            reader.reset();
            return isAtEnd;
        } catch (IOException unreadable) {
            // GNU's nohup opens the input for writing only.
            return true;
        }
    }

    /** Returns the reader. If {@link #isEmpty} was called, first waits for the first character or the end of the input. */
    public BufferedReader reader() {
        boolean unused = hasEnded.join();
        return reader;
    }
}
