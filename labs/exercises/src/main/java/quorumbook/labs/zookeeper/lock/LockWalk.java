package quorumbook.labs.zookeeper.lock;

import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Walk;

/** A random lock scenario. Simulated clients join and leave the queue, while instance 2 of the learner's program joins it and waits. */
final class LockWalk {
    private static final int STEPS = 14;
    private static final int MAX_WAITERS = 4;

    private final Case run;
    private final HeldLock lock;
    private final Contender instance;
    private boolean started;

    LockWalk(Case run) throws Exception {
        this.run = run;
        this.lock = HeldLock.withWaiters(run, 2);
        this.instance = lock.second;
    }

    void play(Walk walk) throws Exception {
        instance.worker().prepare();
        walk.action("{0} starts", () -> start(walk), instance.worker().name())
                .when(() -> !started)
                .weight(6);
        instance.lostCreates()
                .forEach(loss -> walk.fault(instance.worker(), loss).when(() -> !started));
        walk.action("another client joins the queue", lock::addWaiter)
                .when(() -> lock.waiters().size() < MAX_WAITERS)
                .weight(3);
        walk.actionOnOneOf("the client with {0} leaves the queue", lock::waiters, lock::removeWaiter)
                .weight(4);
        walk.action("instance 1 crashes", lock::crashFirst).when(() -> !lock.hasFirstCrashed());
        walk.spacing(1, 2).run(STEPS, this::expectAllowedPosition);
        if (started) {
            run.step("the other clients leave the queue", lock::removeAll);
            instance.work();
        }
    }

    private void start(Walk walk) throws Exception {
        started = true;
        instance.start();
        walk.awaitRequest(instance.worker());
    }

    private void expectAllowedPosition() throws Exception {
        if (started) {
            instance.awaitAllowedPosition();
        }
    }
}
