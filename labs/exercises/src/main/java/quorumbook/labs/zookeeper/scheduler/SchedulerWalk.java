package quorumbook.labs.zookeeper.scheduler;

import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.WalkAction;

/** A random walk (a case with random steps) by clients and workers, with its invariants. Later scheduler stages allow more actions. */
final class SchedulerWalk extends SchedulerScenario {
    enum Stage {
        ASSIGN,
        REASSIGN,
        TAKE_OVER,
        FENCING
    }

    private static final int STEPS = 50;
    private static final int MAX_LIVE_WORKERS = 4;

    private final Walk walk;
    private final Stage stage;
    private final MasterActions masterActions;
    private final List<String> liveWorkers = new ArrayList<>();
    private int joinedWorkerCount;

    private SchedulerWalk(Case run, Walk walk, Stage stage) throws Exception {
        super(run);
        this.walk = walk;
        this.stage = stage;
        this.masterActions = new MasterActions(run, walk, masters);
    }

    static Search search(Claim claim, Stage stage) {
        return claim.holdsInWalks(
                        "faults and changes come in a random order",
                        (run, walk) -> new SchedulerWalk(run, walk, stage).play())
                .budget(16);
    }

    private void play() throws Exception {
        walk.action("a client submits a task", jobs::submit).weight(3);
        declareWorkers();
        if (stage == Stage.ASSIGN || stage == Stage.REASSIGN) {
            walk.action("{0} starts", () -> masterActions.start(firstMaster), firstMaster.name())
                    .when(() -> !masters.isRunning(firstMaster))
                    .weight(4);
        } else {
            run.step("the workers w1, w2 and w3 join, and a client submits three tasks", this::populate);
            runAndSettle(() -> masters.start(firstMaster));
            masterActions.declare(firstMaster, stage == Stage.FENCING);
        }
        walk.spacing(1, 2, 1, 4, 1, 10)
                .busyWhile(() -> !tracker.waitingTasks().isEmpty() && masterActions.isWorkExpected())
                .run(STEPS, this::expectInvariants);
    }

    private void populate() throws Exception {
        for (int number = 1; number <= 3; number++) {
            addWorker(nextName());
            jobs.submit();
        }
    }

    private List<String> busyWorkers() throws InterruptedException {
        tracker.catchUp();
        return liveWorkers.stream().filter(tracker::isBusy).toList();
    }

    private void declareWorkers() {
        walk.actionOnOneOf("worker {0} joins", () -> List.of(nextName()), this::addWorker)
                .when(() -> liveWorkers.size() < MAX_LIVE_WORKERS)
                .weight(4);
        walk.actionOnOneOf("worker {0} dies", () -> liveWorkers, this::killWorker)
                .when(() -> stage != Stage.ASSIGN || !masters.isRunning(firstMaster));
        walk.actionOnOneOf("worker {0} dies while it runs a task", this::busyWorkers, this::killWorker)
                .when(() -> stage != Stage.ASSIGN)
                .weight(2);
        WalkAction finish = walk.actionOnOneOf(
                        "worker {0} finishes its oldest task", this::busyWorkers, jobs::finishTask)
                .weight(2);
        if (stage == Stage.ASSIGN) {
            // The race with a finishing task is only taught in the second stage, so here a task finishes only while the
            // master is idle.
            finish.whenIdle();
        }
    }

    private String nextName() {
        return "w" + (joinedWorkerCount + 1);
    }

    private void addWorker(String name) throws Exception {
        joinedWorkerCount++;
        liveWorkers.add(name);
        tracker.mayGoUnnoticed(name);
        jobs.addWorker(name);
    }

    private void killWorker(String name) throws Exception {
        liveWorkers.remove(name);
        jobs.killWorker(name);
    }

    private void expectInvariants() throws Exception {
        do {
            awaitAssigned(() -> !masterActions.isWorkExpected());
            run.settle();
        } while (!tracker.waitingTasks().isEmpty() && masterActions.isWorkExpected());
        masterActions.expectOneWriter();
        if (masterActions.isWorkExpected()) {
            tracker.mastersAreIdle();
        }
        if (stage != Stage.ASSIGN && !liveWorkers.isEmpty() && masterActions.isWorkExpected()) {
            expectRecovered();
        } else {
            expectCommands();
        }
    }
}
