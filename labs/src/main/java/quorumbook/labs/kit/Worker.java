package quorumbook.labs.kit;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import quorumbook.labs.Patience;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.ClientLinks;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.output.ClientSettings;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.labs.program.Program;
import quorumbook.labs.program.Programs;
import quorumbook.labs.program.Reach;
import quorumbook.labs.program.Report;
import quorumbook.labs.text.WorkerNames;

/** One JVM that runs the learner's code. It reaches the servers through a proxy of its own, on which faults can be inflicted. */
public final class Worker implements AutoCloseable {
    public static final Duration CALL_TIMEOUT = Duration.ofSeconds(20);

    /** Time for a reconnect and a few requests. */
    public static final Duration REACTION_TIMEOUT = Duration.ofSeconds(6);

    /** A program that reports in a loop must not fill the memory. */
    public static final int MAX_REPORTS = 2_000;

    /** How the call ended, for {@link Failure#withCallEnd}. */
    public static final Note<String> ENDED = Note.text("program-ended");

    private final Trial trial;
    private final String name;
    private final Programs programs;
    /** Present in a case of a search, where the program is an instance in a shared JVM. */
    private final Optional<CaseTraffic> traffic;

    private final WorkerProxy proxy;
    private final WorkerExpectations expectations;
    private final WorkerReports reports;
    private volatile Optional<Program> program = Optional.empty();

    private final AtomicBoolean outputCollected = new AtomicBoolean();
    private final AtomicInteger callCount = new AtomicInteger();
    private volatile boolean closing;
    private volatile long requestsBeforeCall;

    private Optional<Reach> direct = Optional.empty();
    private volatile Call call = Call.NOTHING;
    private volatile UnaryOperator<String> describeResult = UnaryOperator.identity();

    Worker(Trial trial, String name, Programs programs, Optional<CaseTraffic> traffic) {
        this.trial = trial;
        this.name = WorkerNames.translatable(name);
        this.programs = programs;
        this.traffic = traffic;
        this.proxy = new WorkerProxy(trial, this.name, traffic);
        this.reports = new WorkerReports(trial);
        this.expectations = new WorkerExpectations(trial, this, reports);
    }

    public String name() {
        return name;
    }

    /** Gives the program these addresses instead of a proxy. Call it before the first call. */
    public Worker connectTo(Reach addresses) {
        direct = Optional.of(addresses);
        return this;
    }

    /** Rewrites what each call returns before it is recorded. A text that the worker's JVM composes cannot be translated. */
    public Worker describeResults(UnaryOperator<String> description) {
        describeResult = description;
        return this;
    }

    /** The proxy between this worker and zk1. */
    public ClientLink link() {
        return link(NodeId.zk(1));
    }

    public ClientLink link(NodeId server) {
        return proxy.links().to(server);
    }

    /**
     * From now on runs the action whenever the server has answered such a request, before the program gets the answer.
     *
     * @deprecated use {@link Case#disturbAlways} with {@link Disturbance#change}
     */
    @Deprecated
    public void beforeReply(RequestKind kind, String path, Trial.Action action) {
        proxy.beforeReply(kind, path, action);
    }

    /** Handles the program's {@code report} calls instead of recording them. The program waits until the listener returns. */
    public Worker onReport(Consumer<Report> handler) {
        reports.sendTo(handler);
        return this;
    }

    /** Blocks the program inside a matching {@code report} call, after the listener has run, until {@link #release}. */
    public Worker holdAt(Predicate<Report> matching) {
        reports.holdAt(matching);
        return this;
    }

    public boolean isHeld() {
        return reports.isHeld();
    }

    /** Lets the program continue, and holds no further report. */
    public void release() {
        reports.release();
    }

    /** Lets the program continue, and holds it again in its next matching report. */
    public void releaseUntil(Predicate<Report> matching) {
        reports.releaseUntil(matching);
    }

    private void receive(Report report) {
        if (!closing) {
            reports.receive(report, () -> traffic.ifPresent(own -> own.reported(report)));
        }
    }

    /** The value of the last recorded {@code report(what, …)}. */
    public Optional<String> lastReport(String what) {
        return reports.last(what);
    }

    Optional<String> overlappedReport(String what) {
        return reports.overlappedByLast(what);
    }

    int reportChanges(String what) {
        return reports.changes(what);
    }

    /** Starts the program and opens its {@code zk}, so that its first call begins without delay. */
    public Worker prepare() throws NotRunnableException, InterruptedException {
        if (program.isEmpty()) {
            start(Call.NOTHING).awaitPrepared();
        }
        return this;
    }

    void awaitPrepared() throws InterruptedException {
        Event.Called called = awaitUnrecorded();
        if (called.end() != Event.CallEnd.RETURNED) {
            trial.bench().note(called);
            trial.continueIf(false);
        }
    }

    /** Begins a call and returns at once. The previous call must have ended; variables and threads stay. */
    public Worker start(Call next) throws NotRunnableException, InterruptedException {
        callCount.incrementAndGet();
        call = next;
        requestsBeforeCall = direct.isEmpty() ? requestCount() : 0;
        if (program.isPresent()) {
            program.get().call(next.java());
        } else {
            Reach reach = direct.orElseGet(
                    () -> new Reach(proxy.links().connectString(), proxy.links().bootstrapServers()));
            program = Optional.of(programs.start(name, reach, next.java(), this::receive));
            // A disturbance may have killed the worker before start() returned.
            if (closing) {
                killQuietly();
            }
        }
        return this;
    }

    /** Calls and returns the result as text. If the call throws or does not return, the trial ends and its phase fails. */
    public String call(Call next) throws NotRunnableException, InterruptedException {
        return start(next).awaitReturn();
    }

    /** The second half of {@link #call}. */
    public String awaitReturn() throws InterruptedException {
        Event.Called called = awaitCall();
        if (trial instanceof Case run && failedOnItsConnection()) {
            proxy.expectAFault(run, called);
        }
        trial.continueIf(called.end() == Event.CallEnd.RETURNED);
        return called.value();
    }

    /** Like {@link #call}, but the method may throw. */
    public Event.Called tryCall(Call next) throws NotRunnableException, InterruptedException {
        return start(next).awaitReturnOrThrow();
    }

    /** The second half of {@link #tryCall}. */
    public Event.Called awaitReturnOrThrow() throws InterruptedException {
        Event.Called called = awaitCall();
        trial.continueIf(called.end() == Event.CallEnd.RETURNED || called.end() == Event.CallEnd.THREW);
        return called;
    }

    /** Calls once. Unless the result is the expected one, as text, the trial ends and its phase fails. */
    public void expect(Call next, Object expected) throws NotRunnableException, InterruptedException {
        expectations.compare(next.method() + "(…)", expected, call(next), Optional.empty());
    }

    /** Like {@link #expect}, but repeats the call until {@link #REACTION_TIMEOUT}. Only the last call is recorded. */
    public void awaitResult(Call next, Object expected) throws NotRunnableException, InterruptedException {
        expectations.awaitResult(next, expected);
    }

    /** Compares something that the worker has caused. Unless it is as expected, as text, the trial ends and its phase fails. */
    public void expectThat(String subject, Object expected, Object actual) {
        expectations.compare(subject, expected, actual.toString(), Optional.empty());
    }

    /** Like {@link #expectThat}, but looks again until {@link #REACTION_TIMEOUT}, or until the current call has failed. */
    public void awaitThat(String subject, Object expected, Callable<?> actual) throws Exception {
        awaitEqual(subject, () -> expected, actual, REACTION_TIMEOUT);
    }

    void awaitEqual(String subject, Callable<?> expected, Callable<?> actual, Duration timeout)
            throws InterruptedException {
        expectations.awaitEqual(subject, expected, actual, timeout);
    }

    /**
     * Requires that the current call is still running when the program has sent its requests and is waiting.
     *
     * @deprecated after {@link Case#settle}, use {@link Case#expect} to require that {@link #end} is empty
     */
    @Deprecated
    public void expectBlocked() throws InterruptedException {
        expectations.expectBlocked(call, requestsBeforeCall);
    }

    /**
     * Waits until the program has a watch on that znode. After a timeout the trial ends and its phase fails.
     *
     * @deprecated use {@link Polling#expectWatch}, or {@link Case#await} on {@link #watches} for one znode
     */
    @Deprecated
    public void awaitWatch(String path) throws InterruptedException {
        expectations.awaitWatch(path);
    }

    /** The znodes on which the program has set a watch that has not fired yet, as its proxy saw them. */
    public SortedSet<String> watches() {
        return proxy.watches();
    }

    /** The effective settings of the Kafka clients that the program has created so far. Equal ones from one line count once. */
    public List<ClientSettings> kafkaClients() throws InterruptedException {
        return program.isPresent() ? program.get().kafkaClients() : List.of();
    }

    void delayReturn() {
        Sentence step = Sentence.of("the calling thread is delayed, so a watcher can run first");
        trial.record(at -> new Event.Intervened(at, Event.Intervention.DISTURBANCE, step));
        program.ifPresent(Program::delayReturn);
    }

    long requestCount() {
        return proxy.links().requests();
    }

    private Event.Called awaitCall() throws InterruptedException {
        Event.Called called = awaitUnrecorded();
        trial.bench().note(called);
        return called;
    }

    Event.Called awaitUnrecorded() throws InterruptedException {
        return CallEvents.await(trial, this, call);
    }

    /** Waits for the end of the current call and records nothing; empty after the timeout. */
    public Optional<Program.End> awaitEnd(Patience patience, Duration timeout) throws InterruptedException {
        patience.holds(timeout, () -> CallEvents.hasEnded(this));
        return end();
    }

    /** How the current call ended; empty while it runs. */
    public Optional<Program.End> end() {
        return program.flatMap(Program::end);
    }

    /** Gives the end of the current call, until the next one starts. */
    Supplier<Optional<Event.Called>> endOfCurrentCall() {
        int number = callCount.get();
        Call current = call;
        return () -> end().filter(end -> callCount.get() == number)
                .map(end -> CallEvents.of(trial.bench().clock().instant(), name, current, end, describeResult));
    }

    /** How it ended, if it threw or its JVM is gone. A call that returned may have left watchers that go on. */
    public Optional<Program.End> failure() {
        return end().filter(end -> !(end instanceof Program.End.Returned));
    }

    public void recordEnd() {
        end().ifPresent(end -> trial.note(ENDED, end.words()));
    }

    public boolean hasExited() {
        return end().filter(Program.End.JvmGone.class::isInstance).isPresent();
    }

    public boolean failedOnItsConnection() {
        return failure().filter(end -> ConnectionErrors.isNamedIn(end.words())).isPresent();
    }

    /** Waits until the last {@code report(what, …)} has that value. After a timeout the trial ends and its phase fails. */
    public void awaitReport(String what, Object expected) throws InterruptedException {
        awaitReportOf(what, () -> expected);
    }

    void awaitReportOf(String what, Callable<?> expected) throws InterruptedException {
        expectations.awaitReportOf(what, expected);
    }

    /**
     * Puts a change between two requests of the program. After {@code trigger}, which must not wait for this worker, the reply to its
     * next such request is held until {@code change} has run. If it sends no such request, the change is made anyway.
     *
     * @deprecated use {@link Case#disturb} with {@link Disturbance#change}
     */
    @Deprecated
    public void interleave(RequestKind kind, String path, Trial.Action trigger, Trial.Action change) throws Exception {
        proxy.interleave(kind, path, trigger, change);
    }

    /** Runs the action while this worker cannot reach zk1, once its client has noticed that. */
    public void cutOff(Trial.Action action) throws Exception {
        proxy.cutOff(action);
    }

    /** Ends the worker's sessions on the server, as if their timeout had passed. */
    public void expireSessions() throws Exception {
        proxy.expireSessions();
    }

    /** The fault that ends one of this worker's sessions. */
    public Fault expiry(long session) {
        return proxy.expiry(session);
    }

    /** Freezes the JVM with SIGSTOP, as a long garbage collection would. The exercise must demand {@code Capability.PAUSE_PROGRAM}. */
    public void pause() throws InterruptedException {
        program.orElseThrow().pause();
    }

    public void resume() throws InterruptedException {
        program.orElseThrow().resume();
    }

    /** Kills the JVM with SIGKILL. Its sessions live until their timeout. */
    public void kill() throws InterruptedException {
        closing = true;
        trial.output().killed(name);
        trial.describe("{0} is killed", name);
        if (traffic.isPresent()) {
            proxy.links().disconnect();
            traffic.get().killed();
        }
        if (program.isPresent()) {
            program.get().kill();
        }
        release();
        trial.record(at -> new Event.Gone(at, name, "killed"));
    }

    /** Kills the JVM and ends its sessions at once, so that the trial need not wait for their timeout. */
    public void crash() throws Exception {
        kill();
        expireSessions();
    }

    /** A client without a session may take seconds to close. */
    private void killQuietly() {
        try {
            if (program.isPresent()) {
                program.get().kill();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void collectOutput() {
        if (trial.keepsOutput() && !outputCollected.getAndSet(true)) {
            program.ifPresent(own -> trial.output().add(name, own.log()));
        }
    }

    @Override
    public synchronized void close() {
        collectOutput();
        closing = true;
        if (traffic.isPresent()) {
            proxy.opened().ifPresent(ClientLinks::disconnect);
            killQuietly();
            proxy.opened().ifPresent(ClientLinks::closeSessions);
        }
        release();
        if (proxy.hasLostASession()) {
            killQuietly();
        }
        program.ifPresent(Program::close);
        program = Optional.empty();
        proxy.opened().ifPresent(trial::release);
    }
}
