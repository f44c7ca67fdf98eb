package quorumbook.repl.classroom.room;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import quorumbook.repl.classroom.protocol.Inbox;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.classroom.protocol.SafeText;
import tools.jackson.databind.node.ObjectNode;

/** The teacher's messages to the class, and answers to single learners. A request that waits for the next message blocks no thread. */
public final class Announcements {
    private static final int MAX_STORED = 10;

    /** Messages to the class expire, so that a learner who connects later does not get last week's "ten minutes left". */
    private static final Duration LIFETIME = Duration.ofHours(1);

    private final Path file;
    private final InstantSource clock;
    private final Set<Runnable> waitingRequests = ConcurrentHashMap.newKeySet();
    private volatile Content content;

    /** The stored file. {@code answers} is keyed by the id of a workbook. */
    record Content(List<Inbox.Message> messages, Map<Integer, List<Inbox.Message>> answers) {}

    public Announcements(ClassFolder folder, InstantSource clock) throws IOException {
        this.file = folder.messages();
        this.clock = clock;
        this.content = Files.exists(file)
                ? Json.readFile(file, Content.class, Announcements::migrate)
                : new Content(List.of(), Map.of());
    }

    /** The file of a class in which the teacher has never answered may lack {@code answers}. */
    private static void migrate(ObjectNode file) {
        if (!file.hasNonNull("answers")) {
            file.putObject("answers");
        }
    }

    /** @throws IllegalArgumentException with a message for the teacher, if the text is empty or too long */
    public synchronized void send(String typedText) throws IOException {
        store(new Content(appended(content.messages(), typedText, Optional.empty()), content.answers()));
    }

    /** Like {@link #send}, but for one learner. An answer does not expire, however long the learner is away. */
    public synchronized void answer(ClassRow learner, String typedText) throws IOException {
        sendTo(learner, typedText, Optional.empty());
    }

    /** Tells the learner that the teacher has lowered their hand without an answer, or has undone that. */
    public synchronized void reportHand(ClassRow learner, boolean raised) throws IOException {
        sendTo(learner, raised ? "Your hand is raised." : "Your hand is lowered.", Optional.of(raised));
    }

    private void sendTo(ClassRow learner, String typedText, Optional<Boolean> handRaised) throws IOException {
        Map<Integer, List<Inbox.Message>> answers = new HashMap<>(content.answers());
        for (Learner workbook : learner.workbooks()) {
            int id = workbook.identity().id();
            answers.put(id, appended(answers.getOrDefault(id, List.of()), typedText, handRaised));
        }
        store(new Content(content.messages(), answers));
    }

    private List<Inbox.Message> appended(List<Inbox.Message> earlier, String typedText, Optional<Boolean> handRaised) {
        String text = SafeText.message(typedText);
        if (text.isEmpty()) {
            throw new IllegalArgumentException("Type a message first.");
        }
        int lastId = Stream.concat(
                        content.messages().stream(),
                        content.answers().values().stream().flatMap(List::stream))
                .mapToInt(Inbox.Message::id)
                .max()
                .orElse(0);
        return Stream.concat(
                        earlier.stream().skip(Math.max(0, earlier.size() - MAX_STORED + 1)),
                        Stream.of(new Inbox.Message(lastId + 1, clock.instant(), text, handRaised)))
                .toList();
    }

    private void store(Content next) throws IOException {
        Json.writeFile(file, next);
        content = next;
        List.copyOf(waitingRequests).forEach(Runnable::run);
    }

    /** Returns the recent messages to the whole class whose id is greater than {@code id}. */
    public Inbox after(int id) {
        return after(id, 0);
    }

    private Inbox after(int id, int workbook) {
        Content now = content;
        Instant oldest = clock.instant().minus(LIFETIME);
        return new Inbox(Stream.concat(
                        now.messages().stream().filter(each -> each.sent().isAfter(oldest)),
                        now.answers().getOrDefault(workbook, List.of()).stream())
                .filter(each -> each.id() > id)
                .sorted(Comparator.comparingInt(Inbox.Message::id))
                .toList());
    }

    /** Completes once there is a message for {@code workbook} with an id above {@code id}, or with an empty inbox after {@code timeout}. */
    public CompletableFuture<Inbox> awaitAfter(int id, int workbook, Duration timeout) {
        CompletableFuture<Boolean> signal = new CompletableFuture<>();
        Runnable wake = () -> {
            if (!after(id, workbook).messages().isEmpty()) {
                signal.complete(true);
            }
        };
        // Register before testing for a message, so that a message that arrives in between is not missed.
        waitingRequests.add(wake);
        wake.run();
        return signal.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(any -> {
                    waitingRequests.remove(wake);
                    return after(id, workbook);
                });
    }
}
