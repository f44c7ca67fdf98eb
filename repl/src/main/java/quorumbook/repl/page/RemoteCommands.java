package quorumbook.repl.page;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Hands a command from another thread to an idle prompt. Nothing is queued: a command that waited for a check or a {@code /next}
 * to end would act on another cluster state than its sender saw.
 */
public final class RemoteCommands {
    /** How often an idle prompt calls {@link #take}. */
    public static final Duration POLL = Duration.ofMillis(40);

    private Optional<Request> waiting = Optional.empty();
    private Optional<String> running = Optional.empty();
    /** A script's lines run inside the input that opened it. */
    private int depth;

    private record Request(String command, CompletableFuture<Boolean> taken) {}

    /** Returns whether the prompt took the command. If not, it will never run. */
    public boolean send(String command, Duration timeout) {
        Request request = new Request(command, new CompletableFuture<>());
        synchronized (this) {
            if (running.isPresent()
                    || (waiting.isPresent() && !waiting.get().taken().isDone())) {
                return false;
            }
            waiting = Optional.of(request);
        }
        return request.taken()
                .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** The command that the prompt must run now, if one is waiting. */
    public synchronized Optional<String> take() {
        return waiting.filter(request -> request.taken().complete(true)).map(Request::command);
    }

    public synchronized void inputStarted(String input) {
        waiting.ifPresent(request -> request.taken().complete(false));
        if (depth++ == 0) {
            running = Optional.of(input);
        }
    }

    public synchronized void inputEnded() {
        if (--depth == 0) {
            running = Optional.empty();
        }
    }

    /** The input that keeps the prompt busy. */
    public synchronized Optional<String> running() {
        return running;
    }
}
