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

/** Tells a script from no input at all, as under {@code nohup}, without using up any of it. */
public final class StandardInput {
    /** An empty input ends at once. A silent pipe has a writer, who may be waiting for our first output. */
    private static final long SILENCE_SECONDS = 2;

    private final BufferedReader reader;
    private CompletableFuture<Boolean> hasEnded = CompletableFuture.completedFuture(false);

    public StandardInput(InputStream in) {
        reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
    }

    /** The {@code nohup} of macOS redirects only the output. A background job that read the terminal would be stopped. */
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

    /** After {@link #isEmpty}, this waits for the first character. */
    public BufferedReader reader() {
        boolean unused = hasEnded.join();
        return reader;
    }
}
