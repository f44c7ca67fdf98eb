package quorumbook.repl.classroom.room;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import quorumbook.repl.classroom.protocol.Inbox;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.classroom.protocol.SafeText;

/** The teacher's messages to everybody. A learner who waits for the next one holds no thread. */
public final class Announcements {
    private static final int KEPT = 10;

    /** A learner who connects later does not get last week's "ten minutes left". */
    private static final Duration LIFETIME = Duration.ofHours(1);

    private final Path file;
    private final InstantSource clock;
    private final Set<Runnable> waiting = ConcurrentHashMap.newKeySet();
    private volatile List<Inbox.Message> messages;

    public Announcements(ClassFolder folder, InstantSource clock) throws IOException {
        this.file = folder.messages();
        this.clock = clock;
        this.messages = Files.exists(file) ? Json.readFile(file, Inbox.class).messages() : List.of();
    }

    /** @throws IllegalArgumentException with a message for the teacher, if the text is empty or too long */
    public synchronized void send(String typed) throws IOException {
        String text = SafeText.message(typed);
        if (text.isEmpty()) {
            throw new IllegalArgumentException("Type a message first.");
        }
        List<Inbox.Message> next =
                new ArrayList<>(messages.subList(Math.max(0, messages.size() - KEPT + 1), messages.size()));
        int lastId = messages.stream().mapToInt(Inbox.Message::id).max().orElse(0);
        next.add(new Inbox.Message(lastId + 1, clock.instant(), text));
        Json.writeFile(file, new Inbox(next));
        messages = List.copyOf(next);
        List.copyOf(waiting).forEach(Runnable::run);
    }

    /** The recent messages with a greater id. */
    public Inbox after(int id) {
        Instant oldest = clock.instant().minus(LIFETIME);
        return new Inbox(messages.stream()
                .filter(each -> each.id() > id && each.sent().isAfter(oldest))
                .toList());
    }

    /** Completes once there is a message with a greater id, or with an empty inbox after {@code timeout}. */
    public CompletableFuture<Inbox> awaitAfter(int id, Duration timeout) {
        CompletableFuture<Boolean> signal = new CompletableFuture<>();
        Runnable wake = () -> signal.complete(true);
        // Registered before the test, so that a message in between is not missed.
        waiting.add(wake);
        if (!after(id).messages().isEmpty()) {
            signal.complete(true);
        }
        return signal.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(any -> {
                    waiting.remove(wake);
                    return after(id);
                });
    }
}
