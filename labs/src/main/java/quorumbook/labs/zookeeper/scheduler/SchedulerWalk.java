package quorumbook.labs.zookeeper.scheduler;

import java.util.HashSet;
import java.util.Set;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.WalkAction;

/** What clients and workers may do in a random walk, and what must hold. Each stage allows more than the one before it. */
final class SchedulerWalk extends SchedulerScenario {
    enum Stage {
        ASSIGN,
        REASSIGN,
        TAKE_OVER,
        FENCING
    }

    private static final int STEPS = 50;
    private static final int WORKER_NAMES = 9;
    private static final int MAX_LIVE_WORKERS = 4;

    private final Walk walk;
    private final Stage stage;
    private final MasterActions masterActions;
    private final Set<String> usedNames = new HashSet<>();
    private final Set<String> alive = new HashSet<>();

    private SchedulerWalk(Case run, Walk walk, Stage stage) throws Exception {
        super(run);
        this.walk = walk;
        this.stage = stage;
        this.masterActions = new MasterActions(run, walk, masters);
    }

    static Search proving(Claim claim, Stage stage) {
        return claim.holdsInWalks(
                        "events happen in a random order", (run, walk) -> new SchedulerWalk(run, walk, stage).play())
                .budget(16);
    }

    private void play() throws Exception {
        walk.action("a client submits a task", jobs::submit).weight(3);
        for (int number = 1; number <= WORKER_NAMES; number++) {
            declareWorker("w" + number);
        }
        if (stage == Stage.ASSIGN || stage == Stage.REASSIGN) {
            walk.action("{0} starts", () -> masters.launch(first), first.name())
                    .when(() -> !masters.isRunning(first))
                    .weight(4);
        } else {
            run.step("the workers w1, w2 and w3 join, and a client submits three tasks", this::populate);
            then(() -> masters.start(first));
            masterActions.declare(first, stage == Stage.FENCING);
        }
        walk.busyWhile(() -> !tracker.waitingTasks().isEmpty() && masterActions.isWorkExpected())
                .run(STEPS, this::expectInvariants);
    }

    private void populate() throws Exception {
        for (int number = 1; number <= 3; number++) {
            addWorker("w" + number);
            jobs.submit();
        }
    }

    private void declareWorker(String name) {
        walk.action("worker {0} joins", () -> addWorker(name), name)
                .when(() -> !usedNames.contains(name) && alive.size() < MAX_LIVE_WORKERS)
                .weight(3);
        walk.action("worker {0} dies", () -> killWorker(name), name)
                .when(() -> alive.contains(name) && (alive.size() > 1 || usedNames.size() < WORKER_NAMES))
                .when(() -> stage != Stage.ASSIGN || !masters.isRunning(first))
                .weight(2);
        WalkAction finish = walk.action("worker {0} finishes its oldest task", () -> jobs.finishTask(name), name)
                .when(() -> alive.contains(name) && !jobs.children(Jobs.ASSIGN, name).isEmpty())
                .weight(2);
        if (stage == Stage.ASSIGN) {
            // Only the second lesson teaches the race with a task that finishes.
            finish.whenIdle();
        }
    }

    private void addWorker(String name) throws Exception {
        usedNames.add(name);
        alive.add(name);
        jobs.addWorker(name);
    }

    private void killWorker(String name) throws Exception {
        alive.remove(name);
        jobs.killWorker(name);
    }

    private void expectInvariants() throws Exception {
        do {
            awaitAssigned(() -> !masterActions.isWorkExpected());
            run.settle();
        } while (!tracker.waitingTasks().isEmpty() && masterActions.isWorkExpected());
        masterActions.expectOneWriter();
        if (stage != Stage.ASSIGN && !alive.isEmpty() && masterActions.isWorkExpected()) {
            expectRecovered();
        } else {
            expectCommands();
        }
    }
}
