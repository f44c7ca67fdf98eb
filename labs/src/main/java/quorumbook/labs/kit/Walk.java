package quorumbook.labs.kit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.search.WalkDraws;
import quorumbook.labs.search.WalkPlan;
import quorumbook.labs.search.WalkStep;

/**
 * A seeded random sequence of actions and faults between the requests of a case's workers. A scenario of {@link Claim#holdsInWalks}
 * declares what may happen, and then calls {@link #run}. Actions, conditions and invariants all run on the scenario's thread.
 */
public final class Walk {
    private static final int DEFAULT_SPACING = 8;

    private final Case run;
    private final WalkGate gate;
    private final Injector injector;
    private final Optional<WalkPlan> plan;
    private final Map<String, WalkAction> actions = new LinkedHashMap<>();
    private final List<WalkStep> taken = new ArrayList<>();
    private Callable<Boolean> hasWork = () -> false;
    private int spacing = DEFAULT_SPACING;
    private int requestsSinceAction = WalkStep.IDLE;
    private boolean hasRun;

    /** Sets up fresh state, starts the program, declares the actions, and runs the walk. */
    @FunctionalInterface
    public interface Scenario {
        void run(Case run, Walk walk) throws Exception;
    }

    /** @param plan empty for a trial's first case, which has no steps */
    Walk(Case run, WalkGate gate, Injector injector, Optional<WalkPlan> plan) {
        this.run = run;
        this.gate = gate;
        this.injector = injector;
        this.plan = plan;
    }

    /**
     * Declares an action. The workers' requests are held while it runs, so it must not wait for the program. The description identifies
     * the action in a repeated run, so its arguments must not contain the case's own paths or topics.
     */
    public WalkAction action(String description, Trial.Action action, Object... arguments) {
        Sentence text = Sentence.of(description, arguments);
        String id = text.toString();
        return add(new WalkAction(description, id, draws -> perform(id, text, action)));
    }

    /**
     * Declares an action that happens to one of the subjects of that moment, such as the live workers. List them in a fixed order. In
     * the description, {@code {0}} is the subject, or its name if it is a {@link Worker}.
     */
    public <T> WalkAction actionOnOneOf(String description, Callable<List<T>> subjects, Exercise.Step<T> action) {
        return add(new WalkAction(description, description, draws -> {
                    List<T> now = subjects.call();
                    if (!now.isEmpty()) {
                        T subject = draws.pick(now);
                        Object name = subject instanceof Worker worker ? worker.name() : subject;
                        perform(description, Sentence.of(description, name), () -> action.run(subject));
                    }
                }))
                .when(() -> !subjects.call().isEmpty());
    }

    private void perform(String id, Sentence description, Trial.Action action) throws Exception {
        if (named(id).orElseThrow().isShown) {
            run.intervene(Event.Intervention.DISTURBANCE, description, action);
        } else {
            action.run();
        }
    }

    /** Declares that the disturbance may happen, at the worker's next request to which it applies. */
    public WalkAction fault(Worker worker, Disturbance disturbance) {
        Sentence text = disturbance.effect.description();
        return add(new WalkAction(
                        text.template(),
                        worker.name() + ": " + text,
                        draws -> injector.arm(worker.name(), disturbance)))
                .when(() -> !injector.isArmed(worker.name()));
    }

    private WalkAction add(WalkAction action) {
        if (actions.putIfAbsent(action.id, action) != null) {
            throw new IllegalArgumentException(
                    "The walk has the action \"%s\" twice. Give each its own description.".formatted(action.id));
        }
        return action;
    }

    private Optional<WalkAction> named(String id) {
        return Optional.ofNullable(actions.get(id));
    }

    /**
     * The most requests of a worker between two actions that do not wait for an idle program. The default is 8. The walks use several
     * values in turn: a small one tries the first requests of a reaction often, and a large one reaches the later ones.
     */
    public Walk spacing(int... requests) {
        if (requests.length == 0 || IntStream.of(requests).anyMatch(each -> each < 1)) {
            throw new IllegalArgumentException("The spacing of a walk must be at least 1.");
        }
        spacing = requests[plan.map(WalkPlan::number).orElse(0) % requests.length];
        return this;
    }

    /** While this holds, more requests must come. A slow machine is then not mistaken for an idle program. */
    public Walk busyWhile(Callable<Boolean> condition) {
        hasWork = condition;
        return this;
    }

    /** Counts each call of {@code report(what, …)} as a request, so that actions also happen inside these calls. */
    public Walk alsoAtReports(String what) {
        gate.countReports(what);
        return this;
    }

    /** For use in an action: holds the worker's next request until {@link #resume}, while the others continue. */
    public void pause(Worker worker) {
        gate.pause(worker.name());
    }

    /** For use in an action that starts a worker: waits for its first request, so that later steps do not depend on its speed. */
    public void awaitRequest(Worker worker) throws InterruptedException {
        run.bench().patience().holds(Case.MAX_SETTLING, () -> gate.isWaiting(worker.name()));
    }

    public void resume(Worker worker) {
        gate.resume(worker.name());
    }

    public boolean isPaused(Worker worker) {
        return gate.isPaused(worker.name());
    }

    /**
     * Takes so many steps.
     *
     * @param invariants waits until the program has caught up, and states what must hold. It runs first, last, and between some steps.
     */
    public void run(int steps, Trial.Action invariants) throws Exception {
        if (hasRun) {
            throw new IllegalStateException("A scenario runs its walk only once.");
        }
        hasRun = true;
        invariants.run();
        if (plan.isPresent()) {
            for (WalkStep step : plan.get().steps()) {
                take(
                        step.position(),
                        step.requests(),
                        named(step.action()).stream().toList(),
                        invariants);
            }
            for (int position = 0; plan.get().steps().isEmpty() && position < steps; position++) {
                WalkDraws draws = new WalkDraws(plan.get().number(), position);
                take(position, draws.requests(spacing), ranked(draws), invariants);
            }
        }
        check(invariants);
        run.closeWindows();
    }

    private List<WalkAction> ranked(WalkDraws draws) {
        return actions.values().stream()
                .sorted(Comparator.comparingDouble((WalkAction each) -> draws.rankOfKind(each.kind, each.weight))
                        .thenComparingLong(each -> draws.rankOfAction(each.id)))
                .toList();
    }

    /** Takes the first of the candidates that is possible after those requests. */
    private void take(int position, int requests, List<WalkAction> candidates, Trial.Action invariants)
            throws Exception {
        if (requestsSinceAction != WalkStep.IDLE) {
            if (requests != WalkStep.IDLE && letThrough(requests)) {
                requestsSinceAction += requests;
            } else {
                check(invariants);
            }
        }
        Optional<WalkAction> chosen = firstPossible(candidates);
        if (chosen.isEmpty()) {
            return;
        }
        WalkAction action = chosen.get();
        if (action.needsIdle && requestsSinceAction != WalkStep.IDLE) {
            take(position, WalkStep.IDLE, candidates, invariants);
            return;
        }
        taken.add(new WalkStep(position, action.id, requestsSinceAction));
        requestsSinceAction = 0;
        if (!action.needsIdle) {
            gate.allow(0);
        }
        action.effect.run(new WalkDraws(plan.orElseThrow().number(), position));
    }

    private static Optional<WalkAction> firstPossible(List<WalkAction> candidates) throws Exception {
        for (WalkAction each : candidates) {
            if (each.isPossible.call()) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /** Returns false if the program has become idle before it sent that many. */
    private boolean letThrough(int requests) throws InterruptedException {
        gate.allow(requests);
        long began = System.nanoTime();
        run.bench()
                .patience()
                .holds(
                        Case.MAX_SETTLING,
                        () -> gate.hasReachedItsLimit()
                                ? run.haveAllStoppedAtTheGate()
                                : isQuietSince(began) && !hasWork.call());
        return gate.hasReachedItsLimit() && !injector.isRunning();
    }

    private boolean isQuietSince(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos).compareTo(Case.QUIET) >= 0 && run.isQuietFor(Case.QUIET);
    }

    private void check(Trial.Action invariants) throws Exception {
        gate.open();
        requestsSinceAction = WalkStep.IDLE;
        invariants.run();
    }

    /** A scenario that forgot to run its walk would pass every program. */
    void requireRun() {
        if (!hasRun) {
            throw new IllegalStateException("The scenario has not called walk.run(…).");
        }
    }

    /** The steps that have happened, from which the walk can be repeated. */
    Optional<WalkPlan> taken() {
        return plan.map(own -> new WalkPlan(own.number(), taken));
    }
}
