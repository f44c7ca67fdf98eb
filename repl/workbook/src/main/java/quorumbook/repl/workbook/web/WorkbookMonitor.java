package quorumbook.repl.workbook.web;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import quorumbook.labs.Attempt;
import quorumbook.labs.cluster.RuntimeChoice;
import quorumbook.labs.history.Event;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.io.Unexpected;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.CheckListener;
import quorumbook.repl.workbook.Workbook;

/** Tracks the workbook's current attempt, and polls that attempt's cluster on background threads for the live page. */
final class WorkbookMonitor implements CheckListener, AutoCloseable {
    private static final Duration WORKBOOK_GAP = Duration.ofMillis(40);
    private static final Duration FILES_GAP = Duration.ofMillis(80);
    private static final Duration REQUESTS_GAP = Duration.ofMillis(150);
    private static final Duration MAX_GAP = Duration.ofSeconds(1);
    /** Below {@link #MAX_GAP}, because a replica truncates its log right after an event that slows a poll, such as a broker's start. */
    private static final Duration MAX_PARTITIONS_GAP = Duration.ofMillis(300);
    /** After a slow poll, the pause is this many times the poll's duration, up to a maximum. That limits the poll's use of the CPU. */
    private static final int BACKOFF = 3;

    private final Workbook workbook;
    private final Runnable onChange;
    private final RequestGate gate = new RequestGate();
    private final LastFailure lastFailure = new LastFailure();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final List<Thread> threads = new ArrayList<>();
    private final List<String> passedClaims = new CopyOnWriteArrayList<>();
    private volatile Optional<AttemptMonitor> current = Optional.empty();
    private volatile Optional<Instant> lastCheckEnd = Optional.empty();
    /** The monitor of the lesson's attempt, retained during a visit to the playground or another lesson. */
    private Optional<AttemptMonitor> lessonMonitor = Optional.empty();

    private long nextId = 1;

    /** @param onChange is called whenever the page may have to change */
    WorkbookMonitor(Workbook workbook, Runnable onChange) {
        this.workbook = workbook;
        this.onChange = onChange;
    }

    /** Starts polling. Call it on the prompt's thread, the only thread that may read what happened before the page was opened. */
    void start() throws InterruptedException {
        AttemptSession session = workbook.session();
        Optional<Attempt> attempt = session.attemptIfReady();
        if (attempt.isPresent()) {
            current = Optional.of(
                    monitor(session, attempt.get(), session.historyForDisplay().events()));
        }
        lastFailure.update(session);
        workbook.host().onCheck(this);
        repeat("workbook", WORKBOOK_GAP, this::pollCurrentAttempt);
        repeat("files", FILES_GAP, this::pollFiles);
        repeat("watches", REQUESTS_GAP, gated(AttemptMonitor::pollWatches));
        repeat("partitions", REQUESTS_GAP, MAX_PARTITIONS_GAP, gated(AttemptMonitor::pollPartitions));
        repeat("groups", REQUESTS_GAP, gated(AttemptMonitor::pollGroups));
    }

    Workbook workbook() {
        return workbook;
    }

    /** The monitor of the current attempt. Empty in a lesson without servers, and while the servers start. */
    Optional<AttemptMonitor> attempt() {
        return current.filter(monitor -> monitor.session().equals(workbook.session()) && monitor.isCurrent());
    }

    /** The page that explains the failure of the open lesson's last check, if the check failed and such a page exists. */
    Optional<LastFailure.IdentifiedPage> failure() {
        return lastFailure.of(workbook.session());
    }

    boolean isChecking() {
        return gate.isClosed();
    }

    /** The claims that the running check has passed so far. */
    List<String> passedClaims() {
        return passedClaims.stream().distinct().toList();
    }

    /** When the last check ended, if the page was open then. */
    Optional<Instant> lastCheckEnd() {
        return lastCheckEnd;
    }

    private void pollCurrentAttempt() {
        if (attempt().isEmpty()) {
            Optional<AttemptMonitor> previousMonitor = current;
            AttemptSession session = workbook.session();
            current = session.attemptIfReady()
                    .map(attempt -> lessonMonitor
                            .filter(kept -> kept.session().equals(session))
                            .orElseGet(() ->
                                    monitor(session, attempt, attempt.history().events())));
            previousMonitor.ifPresent(AttemptMonitor::disconnect);
        }
        attempt().ifPresent(AttemptMonitor::pollWorkbook);
    }

    private AttemptMonitor monitor(AttemptSession session, Attempt attempt, List<Event> past) {
        AttemptMonitor monitor = new AttemptMonitor(nextId++, session, attempt, past);
        if (session.equals(workbook.lesson().session())) {
            lessonMonitor = Optional.of(monitor);
        }
        return monitor;
    }

    /** Polls the servers' files. With containers, a check suspends this poll, because the check also needs the container engine. */
    private void pollFiles() throws Exception {
        Optional<AttemptMonitor> monitor = attempt();
        if (monitor.isPresent() && monitor.get().cluster().runtime().equals(RuntimeChoice.PROCESSES.word())) {
            monitor.get().pollFiles();
        } else if (monitor.isPresent()) {
            gate.runIfOpen(monitor.get()::pollFiles);
        }
    }

    @FunctionalInterface
    private interface AttemptPoll {
        void poll(AttemptMonitor monitor) throws Exception;
    }

    private RequestGate.Poll gated(AttemptPoll source) {
        return () -> gate.runIfOpen(() -> {
            Optional<AttemptMonitor> monitor = attempt();
            if (monitor.isPresent()) {
                try {
                    source.poll(monitor.get());
                } finally {
                    // Disconnect again, because the poll may have opened a connection after the learner left the
                    // attempt.
                    if (!attempt().equals(monitor) || stopped.getCount() == 0) {
                        monitor.get().disconnect();
                    }
                }
            }
        });
    }

    private void repeat(String name, Duration gap, RequestGate.Poll poll) {
        repeat(name, gap, MAX_GAP, poll);
    }

    private void repeat(String name, Duration gap, Duration maxGap, RequestGate.Poll poll) {
        Thread thread = DaemonThreads.unstarted("web-" + name, () -> loop(gap, maxGap, poll));
        threads.add(thread);
        thread.start();
    }

    private void loop(Duration gap, Duration maxGap, RequestGate.Poll poll) {
        try {
            long pause;
            do {
                pause = gap.toNanos();
                long begun = System.nanoTime();
                try {
                    poll.run();
                    pause = Math.max(pause, Math.min(maxGap.toNanos(), BACKOFF * (System.nanoTime() - begun)));
                } catch (InterruptedException e) {
                    throw e;
                } catch (Exception e) {
                    // Expected while servers fail. The page shows the last result with its age.
                    Unexpected.logFailedPoll("a poll for the live page failed", e);
                }
                onChange.run();
            } while (!stopped.await(pause, TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void beforeCheck() throws InterruptedException {
        gate.close();
        current.ifPresent(monitor -> {
            monitor.disconnect();
            monitor.recording().note(Instant.now(), Caption.Kind.CHECK, "The check began");
        });
    }

    @Override
    public void claimPassed(String claim) {
        passedClaims.add(claim);
    }

    @Override
    public void afterCheck() {
        passedClaims.clear();
        Instant now = Instant.now();
        lastCheckEnd = Optional.of(now);
        current.ifPresent(monitor -> monitor.recording().note(now, Caption.Kind.CHECK, "The check ended"));
        lastFailure.update(workbook.session());
        gate.open();
    }

    /** Stops polling, and waits until no request to the servers is running, so that a check may follow at once. */
    @Override
    public void close() {
        workbook.host().onCheck(CheckListener.NONE);
        stopped.countDown();
        threads.forEach(Thread::interrupt);
        try {
            gate.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        current.ifPresent(AttemptMonitor::disconnect);
    }
}
