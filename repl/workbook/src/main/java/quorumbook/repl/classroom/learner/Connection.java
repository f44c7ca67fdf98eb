package quorumbook.repl.classroom.learner;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.io.Unexpected;
import quorumbook.labs.text.Texts;
import quorumbook.repl.classroom.learner.Membership.State;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.Inbox;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.classroom.protocol.RefusedException;
import quorumbook.repl.classroom.protocol.SafeText;
import quorumbook.repl.classroom.protocol.Welcome;
import quorumbook.repl.net.tls.PinnedTrust;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Span;

/**
 * Communicates with one class's server on its own thread, and retries each request until it is acknowledged or refused. The methods that
 * the prompt calls only queue work, and no lock is held during a request.
 */
final class Connection {
    private static final long EDIT_POLL_SECONDS = 3;

    private final Invitation invitation;
    private final MembershipFile file;
    private final ProgressTracker progress;
    private final Screen screen;
    private final Predicate<String> hasExercise;
    private final InstantSource clock;
    private final Queue<Job> jobs = new ConcurrentLinkedQueue<>();
    private final Semaphore wakeUp = new Semaphore(0);
    private final CompletableFuture<Outcome> joinOutcome = new CompletableFuture<>();
    private final CompletableFuture<Outcome> termination = new CompletableFuture<>();
    private final Thread thread;

    private volatile Membership membership;
    private volatile String nameInClass;
    private volatile boolean stopped;
    private volatile boolean connected;
    private volatile boolean idle;
    private volatile Optional<String> problem = Optional.empty();

    // Only the connection's thread uses these.
    private final Backoff backoff = new Backoff();
    private boolean firstUpdate = true;

    private record Job(Request request, CompletableFuture<Outcome> outcome) {}

    @FunctionalInterface
    private interface Request {
        Outcome send(ClassroomClient client) throws IOException, InterruptedException;
    }

    /**
     * @param previous if this earlier connection had the same membership, the new connection waits for it to end, so that its request to
     *     leave cannot undo the new join
     */
    Connection(
            Membership membership,
            MembershipFile file,
            ProgressTracker progress,
            Screen screen,
            Predicate<String> hasExercise,
            InstantSource clock,
            Optional<Connection> previous) {
        this.membership = membership;
        this.nameInClass = membership.name();
        this.clock = clock;
        this.invitation = Invitation.parse(membership.invitation());
        this.file = file;
        this.progress = progress;
        this.screen = screen;
        this.hasExercise = hasExercise;
        Optional<CompletableFuture<Outcome>> previousEnd = previous.filter(
                        each -> each.membership.token().equals(membership.token()))
                .map(each -> each.termination);
        this.thread = DaemonThreads.unstarted("quorumbook-classroom", () -> {
            previousEnd.ifPresent(CompletableFuture::join);
            run();
        });
    }

    /** Starts the thread. The future completes with the first outcome of joining or reconnecting. */
    CompletableFuture<Outcome> start() {
        progress.onChange(wakeUp::release);
        thread.start();
        return joinOutcome;
    }

    Membership membership() {
        return membership;
    }

    /** The name that the class shows, which the teacher may have changed. */
    String name() {
        return nameInClass;
    }

    String address() {
        return invitation.address();
    }

    boolean isActive() {
        return !stopped;
    }

    boolean isConnected() {
        return connected;
    }

    /** Why the last attempt to connect or send failed; empty while the connection works, or before the first failure. */
    Optional<String> problem() {
        return problem;
    }

    boolean hasUnsent() {
        // The thread clears the idle flag before it takes work, so that flag must be read last.
        return !jobs.isEmpty() || progress.hasUnsent() || !idle;
    }

    /** Saves the question, so that the workbook's next start sends it if this run cannot. */
    CompletableFuture<Outcome> raiseHand(HelpRequest question) {
        updateOutbox(outbox -> outbox.without(question).with(question));
        return queue(client -> {
            Outcome outcome = outcomeOf(new HelpRequestSender(question)::send, client);
            updateOutbox(outbox -> outbox.without(question));
            return outcome;
        });
    }

    CompletableFuture<Outcome> lowerHand() {
        updateOutbox(Outbox::withoutQuestions);
        return queue(client -> {
            client.lowerHand();
            return Outcome.done("Your hand is lowered.");
        });
    }

    CompletableFuture<Outcome> feedback() {
        return queue(client -> new Outcome(true, FeedbackPage.of(client.feedback(), file.sibling("feedback"))));
    }

    CompletableFuture<Outcome> refresh() {
        return queue(client -> {
            applyWelcome(client.reconnect());
            return new Outcome(true, Page.empty());
        });
    }

    private void applyWelcome(Welcome welcome) {
        nameInClass = SafeText.line(welcome.name(), 2 * Limits.NAME_LENGTH);
        // Another computer with a copy of the data folder, or the teacher, may have changed the hand-ins on the server.
        update(current -> current.welcomed(welcome));
    }

    /** Queues the submissions for sending. They are saved first, so that the workbook's next start sends them if this run cannot. */
    CompletableFuture<Outcome> handIn(Map<String, String> submissions, Set<String> onlyIfNew) {
        new TreeMap<>(submissions).forEach((exercise, text) -> {
            Outbox.HandIn next =
                    new Outbox.HandIn(exercise, text, onlyIfNew.contains(exercise), Optional.of(clock.instant()));
            updateOutbox(outbox -> outbox.with(next));
        });
        // Declared outside the request, so that it keeps its entries if the request fails halfway and is retried.
        HandInReport report = new HandInReport(membership.stored().orElse(Map.of()));
        return queue(client -> {
            sendHandIns(client, report);
            applyWelcome(client.reconnect());
            return report.outcome(membership.dueDates());
        });
    }

    private void sendHandIns(ClassroomClient client, HandInReport report) throws IOException, InterruptedException {
        // Reload the outbox. Another workbook may have sent or replaced a submission, and an older version must not
        // overwrite that.
        update(UnaryOperator.identity());
        for (Outbox.HandIn each : membership.unsent().handIns()) {
            Duration waited = each.firstSent()
                    .map(sent -> Duration.between(sent, clock.instant()))
                    .orElse(Duration.ZERO);
            try {
                client.handIn(each.exercise(), each.text(), waited, each.onlyIfNew());
                report.stored(each);
                update(current -> current.withStored(each.exercise(), each.text()));
            } catch (RefusedException e) {
                report.refused(each, reasonIfFinal(e));
            }
            updateOutbox(outbox -> outbox.without(each));
        }
    }

    private void updateOutbox(UnaryOperator<Outbox> change) {
        update(current -> current.withOutbox(change));
    }

    private CompletableFuture<Outcome> queue(Request request) {
        Job job = new Job(request, new CompletableFuture<>());
        jobs.add(job);
        wakeUp.release();
        return job.outcome();
    }

    /** Stops sharing at once. The future completes when the server has been notified, or could not be reached. */
    synchronized CompletableFuture<Outcome> leave() {
        update(current -> current.withState(State.LEFT));
        stop();
        return termination;
    }

    /** Stops the thread and keeps the membership. */
    synchronized void stop() {
        stopped = true;
        thread.interrupt();
    }

    /** Changes and saves the membership, unless this connection is stopped: a newer connection may then be using the same membership. */
    private synchronized void update(UnaryOperator<Membership> change) {
        if (!stopped) {
            membership = file.update(membership, change);
        }
    }

    /** Throws if the connection is stopped. Also clears the interrupt of {@link #stop}, which would abort the request to leave. */
    private synchronized void checkNotStopped() throws InterruptedException {
        if (Thread.interrupted() || stopped) {
            throw new InterruptedException();
        }
    }

    private void run() {
        try {
            ClassroomClient client = new ClassroomClient(invitation, membership.token());
            try {
                stayConnected(client);
            } catch (InterruptedException e) {
                if (membership.state() == State.LEFT) {
                    sendLeave(client);
                }
            }
        } catch (RuntimeException e) {
            stopped = true;
            report(Outcome.refused(Texts.of(
                    "The connection to your class has failed on our side: {0}. /join connects again. {1}",
                    e, Unexpected.logged(e))));
        } finally {
            connected = false;
            termination.complete(new Outcome(true, Page.empty()));
        }
    }

    private void stayConnected(ClassroomClient client) throws InterruptedException {
        while (true) {
            try {
                exchange(client, connect(client));
            } catch (RefusedException e) {
                if (!e.isTemporary()) {
                    giveUp(e.reason());
                    return;
                }
                recordOutage(e.reason());
            } catch (IOException e) {
                if (!PinnedTrust.isMismatch(e)) {
                    recordOutage(Texts.of("The class at {0} does not answer.", address()));
                } else if (membership.state() == State.JOINED) {
                    // On another network, another machine may have that address for a while.
                    recordOutage(Texts.of(
                            "The server at {0} is not the class that you joined, and is sent nothing.", address()));
                } else {
                    giveUp(wrongCertificate(address()));
                    return;
                }
            }
            wakeUp.drainPermits();
            boolean unused = wakeUp.tryAcquire(backoff.nextMillis(), TimeUnit.MILLISECONDS);
        }
    }

    static String wrongCertificate(String address) {
        return Texts.of(
                "The server at {0} does not have the certificate of this invitation, so nothing was sent to it. Ask your teacher for the current invitation.",
                address);
    }

    private Welcome connect(ClassroomClient client) throws IOException, InterruptedException {
        checkNotStopped();
        boolean joining = membership.state() == State.JOINING;
        Welcome welcome = joining ? client.join(membership.name()) : client.reconnect();
        if (joining) {
            update(current -> current.withState(State.JOINED));
        }
        applyWelcome(welcome);
        progress.resendAll();
        idle = false;
        connected = true;
        if (!joinOutcome.isDone()) {
            problem = Optional.empty();
            joinOutcome.complete(Greeting.of(welcome, joining, membership.name(), hasExercise));
        }
        return welcome;
    }

    /** Sends updates and receives messages until an exception is thrown. */
    private void exchange(ClassroomClient client, Welcome welcome) throws IOException, InterruptedException {
        ClassroomClient.Poll poll = poll(client);
        try {
            while (true) {
                checkNotStopped();
                idle = false;
                progress.detectEdits();
                Job job = jobs.peek();
                if (poll.isDone()) {
                    show(poll.await());
                    poll = poll(client);
                } else if (progress.hasUnsent()) {
                    client.report(progress.takeUnsent(welcome, firstUpdate));
                    firstUpdate = false;
                } else if (job != null) {
                    send(job, client);
                } else {
                    recordRecovery();
                    idle = true;
                    boolean unused = wakeUp.tryAcquire(EDIT_POLL_SECONDS, TimeUnit.SECONDS);
                }
            }
        } finally {
            poll.cancel();
        }
    }

    private ClassroomClient.Poll poll(ClassroomClient client) {
        ClassroomClient.Poll poll = client.poll(membership.lastMessage());
        poll.whenDone(wakeUp::release);
        return poll;
    }

    private void send(Job job, ClassroomClient client) throws IOException, InterruptedException {
        Outcome outcome = outcomeOf(job.request(), client);
        jobs.remove();
        job.outcome().complete(outcome);
    }

    private static Outcome outcomeOf(Request request, ClassroomClient client) throws IOException, InterruptedException {
        try {
            return request.send(client);
        } catch (RefusedException e) {
            return Outcome.refused(reasonIfFinal(e));
        }
    }

    /** Returns the reason if the refusal is final and concerns only this request. Rethrows any other refusal. */
    private static String reasonIfFinal(RefusedException refusal) {
        if (refusal.isTemporary() || refusal.endsMembership()) {
            throw refusal;
        }
        return refusal.reason();
    }

    private void show(Inbox inbox) {
        for (Inbox.Message message : inbox.messages()) {
            screen.showEvent(message.handRaised()
                    .map(raised -> Page.of(Span.plain(
                            raised
                                    ? "Your teacher has raised your hand again."
                                    : "Your teacher has lowered your hand. If you still need help, type /ask again.")))
                    .orElseGet(() -> Page.of(Span.strong("Your teacher: "), Span.plain(message.text()))));
            update(current -> current.withLastMessage(message.id()));
        }
    }

    /** Records a connection problem and reports it once. While the learner is still joining, the /join command reports it instead. */
    private void recordOutage(String reason) {
        connected = false;
        if (problem.isEmpty() && !stopped && membership.state() == State.JOINED) {
            screen.showEvent(Page.of(
                    Span.warning(reason),
                    Span.plain(" You can keep working: Quorumbook reconnects by itself, until you /leave.")));
        }
        problem = Optional.of(reason);
    }

    /** Clears the problem. Called only when everything is sent, because a server with a full disk accepts connections but no updates. */
    private void recordRecovery() {
        if (problem.isPresent()) {
            screen.showEvent(Page.of(Span.faint("Connected to your class again.")));
        }
        problem = Optional.empty();
        backoff.reset();
    }

    private synchronized void giveUp(String reason) {
        if (!stopped) {
            String consequence = membership.state() == State.JOINED
                    ? " Nothing more is shared. Type /join INVITATION NAME to return."
                    : "";
            update(current -> current.withState(State.LEFT));
            stopped = true;
            report(Outcome.refused(reason + consequence));
            jobs.forEach(job ->
                    job.outcome().complete(Outcome.refused("Your last /ask or /submit has not reached the class.")));
        }
    }

    private void report(Outcome failure) {
        if (!joinOutcome.complete(failure)) {
            screen.showEvent(failure.page());
        }
    }

    private static void sendLeave(ClassroomClient client) {
        try {
            client.leave();
        } catch (IOException | RefusedException e) {
            // The teacher's page then shows this learner as away.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
