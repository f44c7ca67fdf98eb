package quorumbook.labs.kit;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import quorumbook.labs.Patience;
import quorumbook.labs.Verdict;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.fault.ClientLinks;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.history.Waited;
import quorumbook.labs.io.Unexpected;
import quorumbook.labs.search.Plan;
import quorumbook.labs.search.Trace;
import quorumbook.labs.text.WorkerNames;

/**
 * One run of a {@link Search}'s scenario. It is a small trial with its own history, znodes, topics and instances of the program. Its
 * history is kept only if it fails, so the scenario itself states what must hold.
 */
public final class Case extends Trial {
    /** A program that has work left usually sends its next request within this time. */
    static final Duration QUIET = Duration.ofMillis(50);

    /** All other cases are derived from the undisturbed one, so it must not miss a request. */
    private static final Duration QUIET_IF_UNDISTURBED = Duration.ofMillis(120);

    /** A program that polls is never quiet. */
    static final Duration MAX_SETTLING = Duration.ofSeconds(1);

    private final Setting setting;
    private final CaseEnd end;
    private final Injector injector;
    private final Thread scenarioThread = Thread.currentThread();
    private final Map<String, CaseTraffic> traffic = new ConcurrentHashMap<>();
    private final Map<Thread, String> charged = new ConcurrentHashMap<>();
    private final Set<Thread> intervening = ConcurrentHashMap.newKeySet();
    private final CaseData data = new CaseData(bench());
    private final WalkGate gate = new WalkGate();
    final CaseJvms.Placement placement;
    final Walk walk;

    /**
     * @param serial makes the names of the case's znodes and topics unique in the trial
     * @param timeoutDivisor shortens the timeouts of a case whose failure will be confirmed
     * @param keepsOutput whether the case may get into the history; fetching the output of all would slow the search
     */
    record Setting(
            Plan plan, int serial, CaseJvms jvms, int timeoutDivisor, boolean keepsOutput, BooleanSupplier cancelled) {}

    private Case(Trial trial, Setting setting, CaseEnd end) {
        super(
                trial,
                trial.bench().forCase(() -> end.isOver() || setting.cancelled().getAsBoolean()),
                setting.serial(),
                setting.plan()
                        .walk()
                        .map(walk -> (long) walk.number())
                        .orElse(trial.bench().given().seed()));
        this.setting = setting;
        this.end = end;
        this.placement = setting.jvms().new Placement();
        this.injector = new Injector(setting.plan());
        this.walk = new Walk(this, gate, injector, setting.plan().walk());
    }

    static CaseResult run(Trial trial, Setting setting, Search.Scenario scenario) {
        Case run = new Case(trial, setting, new CaseEnd());
        try {
            scenario.run(run);
            run.closeWindows();
            run.bench()
                    .history()
                    .last(Event.Unproved.class)
                    .ifPresent(fault -> run.endWith(new ClusterException(
                            Message.of("The fault \"{0}\" had no effect: {1}", fault.fault(), fault.why()))));
        } catch (Exception e) {
            run.endWith(e);
        }
        int requests = run.evidence().all(Event.Requested.class).size();
        Trace trace = run.walk
                .taken()
                .map(walk -> new Trace(Plan.of(walk), List.of()))
                .orElseGet(run.injector::trace);
        CaseResult result =
                run.end.finish(run.bench().begun(), trace, run.injector.reachedAll(), run.output(), run.data, requests);
        run.cleanUp(result);
        return result;
    }

    /** The znodes of the case that ends the trial stay, so that the learner can look at them. */
    private void cleanUp(CaseResult result) {
        injector.closeWindows();
        try {
            close();
            if (result.failure().isEmpty() || !keepsOutput()) {
                data.deleteZnodes();
            }
        } catch (Exception e) {
            Unexpected.logFailedPoll("A case was not cleaned up; the next reset will do that.", e);
        } finally {
            gate.releaseAll();
        }
    }

    /** From now on these may happen to the worker, in place of any earlier ones. The search chooses which does, and where. */
    public void disturb(Worker worker, Disturbance... disturbances) {
        injector.open(worker.name(), List.of(disturbances));
    }

    /** Like {@link #disturb}, but it happens wherever it applies, in this one case. For an action that only reads, or an outage. */
    public void disturbAlways(Worker worker, Disturbance disturbance) {
        injector.open(worker.name(), List.of(disturbance), true);
    }

    /** Lets the workers finish what they are doing. Afterwards no disturbance runs or begins. */
    public void stopDisturbing() throws InterruptedException {
        bench().patience().holds(Idle.MOMENT, () -> !injector.awaitsPoint());
        settle();
        closeWindows();
    }

    void closeWindows() throws InterruptedException {
        injector.closeWindows();
        if (!bench().patience().holds(Worker.CALL_TIMEOUT.multipliedBy(3), () -> !injector.isRunning())) {
            throw new ClusterException("A disturbance did not end. Is the machine busy?");
        }
    }

    /** Whether a disturbance has happened in this case so far. */
    public boolean wasDisturbed() {
        return injector.applied() > 0;
    }

    /** Whether the lab has closed a worker's connection or inflicted a fault in this case so far. */
    public boolean wasDisconnected() {
        return Phases.hasConnectionFault(evidence());
    }

    /** Waits until no disturbance runs and the workers have stopped sending requests, or for a second if they do not stop. */
    public void settle() throws InterruptedException {
        Patience patience = bench().patience();
        boolean isBaseline = setting.plan().isUndisturbed() && injector.hasWindows();
        Duration quiet = isBaseline ? QUIET_IF_UNDISTURBED : QUIET;
        // Measuring the spare processor time costs some itself, so only the wait that decides the search's cases does
        // it.
        if (isBaseline) {
            patience.pauseForProgram(quiet, "the workers send their next requests");
        } else {
            Eventually.pause(quiet, "the workers send their next requests");
        }
        lookSinceDisturbance(patience, MAX_SETTLING, () -> isQuietFor(quiet), Boolean::booleanValue);
    }

    boolean haveAllStoppedAtTheGate() {
        return !injector.isRunning() && traffic.values().stream().allMatch(CaseTraffic::hasStoppedAtTheGate);
    }

    boolean isQuietFor(Duration quiet) {
        return !(isScenarioThread() && injector.isRunning())
                && traffic.values().stream()
                        .allMatch(worker -> worker.quietFor().compareTo(quiet) >= 0);
    }

    /**
     * Waits until the last {@code report(what, …)} has the expected value, which disturbances may change, and the workers are idle. The
     * case fails if that value does not come, or does not stay.
     */
    public void converge(Worker worker, String what, Callable<?> expected) throws Exception {
        new Convergence(this, injector::applied).ofReport(worker, what, expected);
    }

    /** The same for anything else that the worker causes. */
    public void converge(Worker worker, String subject, Callable<?> expected, Callable<?> actual) throws Exception {
        new Convergence(this, injector::applied).of(worker, subject, expected, actual);
    }

    /**
     * Starts both calls, and returns when the first has ended; get the results with {@code awaitReturn}. The search pauses the first
     * worker at each of its requests, while the second runs to its end or to each of its own requests.
     */
    public void interleave(Worker first, Call firstCall, Worker second, Call secondCall) throws Exception {
        new Interleaving(this, first, second, secondCall).run(firstCall);
        closeWindows();
    }

    /** Does something in every case, and describes it in the failing example. */
    public void step(String description, Action action, Object... arguments) throws Exception {
        intervene(Event.Intervention.SCENARIO, Sentence.of(description, arguments), action);
    }

    /** Like {@link #step}, but marked as a disturbance, so that a shortened example keeps the steps around it. */
    public void faultStep(String description, Action action, Object... arguments) throws Exception {
        intervene(Event.Intervention.DISTURBANCE, Sentence.of(description, arguments), action);
    }

    /** Fails the case unless the condition holds. Both templates take the same arguments. */
    public void expect(boolean holds, String expected, String actual, Object... arguments) {
        if (!holds) {
            violated(Sentence.of(expected, arguments), Sentence.of(actual, arguments), Optional.empty());
        }
    }

    /** Fails the case if the judge fails its history so far. If the judge cannot tell, the case is inconclusive. */
    public void expect(Judge judge) {
        Verdict verdict = judge.verdict(evidence());
        if (verdict instanceof Verdict.Fail fail) {
            violated(Sentence.of(fail.expected()), Sentence.of(fail.actual()), Optional.empty());
        } else if (verdict instanceof Verdict.Unknown unknown) {
            throw new ClusterException(unknown.why());
        }
    }

    /**
     * Reads a value until it satisfies the condition, and returns it. After the timeout, counted from the last disturbance, the case
     * fails. In the templates, {@code {0}} is the last value and the arguments begin at {@code {1}}.
     */
    public <T> T await(
            Duration timeout,
            Callable<T> value,
            Predicate<? super T> condition,
            String expected,
            String actual,
            Object... arguments)
            throws Exception {
        Patience patience = bench().patience();
        Eventually.Sight<T> seen = look(patience, timeout, value, condition);
        if (seen.failure().isPresent()) {
            throw seen.failure().get();
        }
        if (!seen.satisfied()) {
            Object[] all =
                    Stream.concat(Stream.of(seen.value()), Stream.of(arguments)).toArray();
            violated(Sentence.of(expected, all), Sentence.of(actual, all), Optional.of(patience.waited()));
        }
        return seen.value();
    }

    void violated(Sentence expected, Sentence actual, Optional<Waited> timeout) {
        record(at -> new Event.Violated(at, expected, actual, timeout));
        continueIf(false);
    }

    /** If the case fails during the action, that claim fails, and not the claim that the search proves. */
    public void charge(Claim claim, Action action) throws Exception {
        charge(claim.id(), action);
    }

    /** @deprecated use {@link #charge(Claim, Trial.Action)} */
    @Deprecated
    public void charge(String check, Action action) throws Exception {
        String outer = charged.put(Thread.currentThread(), check);
        try {
            action.run();
        } finally {
            charged.compute(Thread.currentThread(), (thread, inner) -> outer);
        }
    }

    /** Records a result for a claim's judge. What {@link #note} records is dropped when the case passes. */
    public <T> void noteInTrial(Note<T> note, T value) {
        end.note(at -> note.event(at, value));
    }

    /** What has happened in this case so far. */
    public Evidence evidence() {
        return Evidence.of(bench().history());
    }

    /** The worker's requests so far, with their replies. */
    public List<Event.Requested> requests(Worker worker) {
        return evidence().all(Event.Requested.class).stream()
                .filter(request -> request.worker().equals(worker.name()))
                .toList();
    }

    /** An instance of the program. The workers of one case are in different JVMs, each of which other cases use too. */
    @Override
    public Worker worker(String name) {
        CaseTraffic own = new CaseTraffic(this, injector, gate, WorkerNames.translatable(name));
        if (traffic.putIfAbsent(name, own) != null) {
            throw new IllegalArgumentException("The case has two workers named \"%s\".".formatted(name));
        }
        // A walk may replace its workers many times, and a new JVM for each would take too long.
        int jvms = setting.plan().walk().isPresent() ? Math.max(1, lab().programs()) : Integer.MAX_VALUE;
        return add(new Worker(this, name, placement.next(jvms), Optional.of(own)));
    }

    @Override
    public String unique(String name) {
        String own = super.unique(name);
        data.addName(own);
        return own;
    }

    CaseTraffic trafficOf(Worker worker) {
        return Objects.requireNonNull(traffic.get(worker.name()));
    }

    CaseData data() {
        return data;
    }

    /** Declared here because the released API lists it as a member of this class. */
    @Override
    public String freshZnode(String givenName, String data) throws KeeperException, InterruptedException {
        return super.freshZnode(givenName, data);
    }

    @Override
    public void phase(String name) {
        throw new IllegalStateException(
                "A case has no phases. Use step(…), or another search for \"%s\".".formatted(name));
    }

    @Override
    public void continueIf(boolean condition) {
        if (!condition) {
            end.fail(bench().history().events(), Optional.ofNullable(charged.get(Thread.currentThread())));
        }
        super.continueIf(condition);
    }

    @Override
    boolean keepsOutput() {
        return setting.keepsOutput();
    }

    void endWith(Exception cause) {
        end.error(cause);
    }

    void intervene(Event.Intervention cause, Sentence description, Action action) throws Exception {
        record(at -> new Event.Intervened(at, cause, description));
        boolean outermost = intervening.add(Thread.currentThread());
        try {
            action.run();
        } finally {
            if (outermost) {
                intervening.remove(Thread.currentThread());
            }
        }
    }

    @Override
    void describe(String template, Object... arguments) {
        if (!intervening.contains(Thread.currentThread())) {
            record(at -> new Event.Intervened(at, Event.Intervention.SCENARIO, Sentence.of(template, arguments)));
        }
    }

    /** A stopped instance's clients may go on connecting, and must not reach a later case's proxy on the same port. */
    @Override
    void release(ClientLinks links) {
        setting.jvms().closeAfterwards(links);
    }

    @Override
    <T> Eventually.Sight<T> look(Patience patience, Duration timeout, Callable<T> value, Predicate<? super T> condition)
            throws InterruptedException {
        Duration part = timeout.dividedBy(setting.timeoutDivisor());
        Eventually.Sight<T> seen = lookSinceDisturbance(patience, part, value, condition);
        // On a busy machine, waiting longer is cheaper than repeating the case in new JVMs.
        for (int parts = 1;
                parts < setting.timeoutDivisor() && !seen.satisfied() && wasBusy(patience.waited(), part);
                parts++) {
            seen = lookSinceDisturbance(patience, part, value, condition);
        }
        return seen;
    }

    /** The program's own processor time counts too, since most of it goes to the other cases in its JVMs. */
    private static boolean wasBusy(Waited waited, Duration timeout) {
        return waited.sparedMillis() < timeout.toMillis() / 2 || waited.ownMillis() > waited.millis() / 3;
    }

    private <T> Eventually.Sight<T> lookSinceDisturbance(
            Patience patience, Duration timeout, Callable<T> value, Predicate<? super T> condition)
            throws InterruptedException {
        Eventually.Sight<T> seen = patience.look(timeout, value, condition);
        while (!seen.satisfied()
                && isScenarioThread()
                && injector.undisturbedFor().compareTo(timeout) < 0) {
            seen = patience.look(timeout.minus(injector.undisturbedFor()), value, condition);
        }
        return seen;
    }

    private boolean isScenarioThread() {
        return scenarioThread.equals(Thread.currentThread());
    }
}
