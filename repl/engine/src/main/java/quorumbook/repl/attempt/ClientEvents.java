package quorumbook.repl.attempt;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import quorumbook.labs.Attempt;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.fault.ClientNetwork;
import quorumbook.labs.history.Event;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.tools.JobListener;
import quorumbook.repl.page.timeline.Timeline;

/** What the playground's jobs print, and what happens to them and to the outside programs. Thread-safe. */
public final class ClientEvents implements JobListener {
    public static final String OUTSIDE = "outside";

    private static final int MAX_LINES = 2000;
    private static final int MAX_LINE_LENGTH = 200;

    private final BooleanSupplier hasFault;
    private final AtomicInteger openWatches = new AtomicInteger();

    // Guarded by this.
    private final Deque<Line> lines = new ArrayDeque<>();
    private final Map<Integer, Instant> firstLines = new TreeMap<>();
    private final Map<Integer, Long> lastFoundLines = new HashMap<>();
    private final List<Event> faults = new ArrayList<>();
    private final Map<ClientNetwork, String> owners = new HashMap<>();
    private long lineCount;

    private record Line(long number, Instant at, int job, String text) {}

    ClientEvents(BooleanSupplier hasFault) {
        this.hasFault = hasFault;
    }

    public static String nameOf(int job) {
        return Texts.of("job {0}", job);
    }

    @Override
    public synchronized void connected(int job, ClientNetwork network) {
        owners.put(network, nameOf(job));
    }

    @Override
    public synchronized void printed(int job, String line) {
        Instant now = Instant.now();
        firstLines.putIfAbsent(job, now);
        lines.add(new Line(
                ++lineCount, now, job, line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) : line));
        if (lines.size() > MAX_LINES) {
            // A job that prints constantly must not push out the few lines of another.
            lines.stream().filter(each -> each.job() == job).findFirst().ifPresent(lines::remove);
        }
    }

    @Override
    public boolean needsAllOutput() {
        return openWatches.get() > 0 || hasFault.getAsBoolean();
    }

    /** Shows every line of the jobs, until the returned action is run. */
    public Runnable showAllOutput() {
        openWatches.incrementAndGet();
        return openWatches::decrementAndGet;
    }

    /** Waits, and shows every line of the jobs meanwhile. */
    public void watch(Duration duration) throws InterruptedException {
        Runnable end = showAllOutput();
        try {
            Eventually.pause(duration, "the learner has asked for this time");
        } finally {
            end.run();
        }
    }

    /** When each job printed its first line. */
    public synchronized Map<Integer, Instant> firstLines() {
        return new TreeMap<>(firstLines);
    }

    /** Whether the job has printed this text after the line that the previous call has found. */
    public synchronized boolean findNext(int job, String text) {
        Optional<Line> found = lines.stream()
                .filter(line -> line.job() == job
                        && line.number() > lastFoundLines.getOrDefault(job, 0L)
                        && line.text().contains(text))
                .findFirst();
        found.ifPresent(line -> lastFoundLines.put(job, line.number()));
        return found.isPresent();
    }

    public synchronized void noteAction(String client, boolean isFault, String description) {
        faults.add((isFault ? Timeline.CLIENT_FAULT : Timeline.CLIENT_HEALED)
                .of(client)
                .event(Instant.now(), description));
    }

    /** The events for the timeline. {@code sessionEnds} is called only if a job or an outside program has opened a session. */
    List<Event> all(Attempt attempt, Supplier<List<Event.SessionEnded>> sessionEnds) {
        List<Event> events;
        Map<ClientNetwork, String> networks;
        synchronized (this) {
            events = new ArrayList<>(faults);
            networks = new HashMap<>(owners);
            lines.forEach(line -> events.add(Timeline.CLIENT_PRINTED
                    .of(nameOf(line.job()))
                    .event(line.at(), Texts.of("[{0}] {1}", line.job(), line.text()))));
        }
        AttemptConnections.outside(attempt).ifPresent(network -> networks.put(network, OUTSIDE));
        Map<Long, String> clients = new HashMap<>();
        networks.forEach((network, name) -> network.sessions().forEach(session -> clients.put(session, name)));
        for (Event.SessionEnded end : clients.isEmpty() ? List.<Event.SessionEnded>of() : sessionEnds.get()) {
            String client = clients.get(end.session());
            if (client != null && end.expired()) {
                events.add(Timeline.CLIENT_EXPIRED
                        .of(client)
                        .event(
                                end.at(),
                                Texts.of("{0}: session 0x{1} expired", client, Long.toHexString(end.session()))));
            }
        }
        return events;
    }
}
