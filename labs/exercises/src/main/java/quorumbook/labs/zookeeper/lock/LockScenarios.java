package quorumbook.labs.zookeeper.lock;

import java.time.Duration;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.ZooKeeperFaults;

/** The scenarios of the lock exercise: faults and changes that occur while workers join the queue, wait, and hold the lock. */
final class LockScenarios {
    /** How often in a row a fault is repeated. The task does not ask for unlimited retries, and three retries are usual with Curator. */
    private static final int REPEATS = 3;

    /** The time within which a disconnected instance gets a ConnectionLossException. */
    private static final Duration CONNECTION_LOSS_TIMEOUT = Duration.ofSeconds(3);

    private LockScenarios() {}

    static void twoJoin(Case run) throws Exception {
        LockQueue queue = LockQueue.create(run);
        new Contender(run, queue, "instance 1").join();
        new Contender(run, queue, "instance 2").join();
    }

    static void release(Case run) throws Exception {
        HeldLock lock = withSecondWaiting(run, 0);
        lock.first.work();
        lock.second.work();
    }

    static void longQueue(Case run) throws Exception {
        HeldLock lock = HeldLock.withWaiters(run, 2);
        String znode = lock.second.join();
        lock.second.awaitAllowedPosition();
        lock.predecessorCrashes();
        lock.second.awaitAllowedPosition();
        run.step("another client joins the queue", () -> lock.addWaiterListedBefore(znode));
        lock.predecessorCrashes();
        lock.second.awaitAllowedPosition();
        lock.predecessorCrashes();
        lock.second.work();
    }

    static void predecessorLeaves(Case run, int waiters) throws Exception {
        HeldLock lock = HeldLock.withWaiters(run, waiters);
        run.disturb(
                lock.second.worker(),
                Disturbance.change("the predecessor of instance 2 crashes", lock::removeLast)
                        .repeated(waiters));
        lock.second.start();
        lock.second.awaitAllowedPosition();
        lock.predecessorCrashes();
        finish(run, lock);
    }

    static void watcherRunsFirst(Case run) throws Exception {
        HeldLock lock = HeldLock.withWaiters(run, 1);
        Worker worker = lock.second.worker();
        run.disturb(
                worker,
                Disturbance.earlyWatcher(worker, "the predecessor of instance 2 crashes", lock::removeLast)
                        .where(request -> request.watch() || !worker.watches().isEmpty()));
        lock.second.start();
        lock.second.awaitAllowedPosition();
        run.stopDisturbing();
        lock.second.awaitAllowedPosition();
    }

    static void lostCreateInAQueue(Case run) throws Exception {
        HeldLock lock = HeldLock.withWaiters(run, 1);
        Contender instance = lock.second;
        run.disturb(
                instance.worker(),
                instance.lostCreate("this reply is lost, and another client joins the queue", lock::addWaiter)
                        .repeated(1),
                instance.lostCreate("this request is lost, and another client joins the queue", lock::addWaiter)
                        .beforeRequest()
                        .repeated(REPEATS),
                Disturbance.change("the other clients leave the queue", lock::removeAll)
                        .on(RequestKind.GET_CHILDREN)
                        .where(request -> !run.hasFailed(Lock.NEXT_ACQUIRES))
                        .onlyInRecovery());
        instance.start();
        finish(run, lock);
    }

    static void lostCreateAlone(Case run) throws Exception {
        Contender instance = new Contender(run, LockQueue.create(run), "instance 1");
        run.disturb(instance.worker(), instance.lostCreates().toArray(Disturbance[]::new));
        workAlone(run, instance);
    }

    /**
     * Drops the reply to a create, and refuses the first attempts to reconnect. No later request is lost, because the lesson says that the
     * search for the worker's own znode can fail only "until the client has reconnected".
     */
    static void slowReconnect(Case run) throws Exception {
        Contender instance = new Contender(run, LockQueue.create(run), "instance 1");
        ClientLink link = instance.worker().link();
        run.disturb(
                instance.worker(),
                instance.lostCreate(
                        "this reply is lost, and the first attempts to reconnect fail",
                        () -> run.during(new Fault.ClientsCut(link), () -> {
                            long before = link.refusals();
                            run.bench()
                                    .patience()
                                    .holds(CONNECTION_LOSS_TIMEOUT, () -> link.refusals() >= before + REPEATS);
                        })));
        workAlone(run, instance);
    }

    static void idle(Case run) throws Exception {
        HeldLock lock = withSecondWaiting(run, 1);
        lock.predecessorCrashes();
        lock.second.awaitAllowedPosition();
        Polling.expectNone(run, lock.second.worker());
        lock.second.awaitAllowedPosition();
        lock.first.work();
        lock.second.work();
    }

    static void holderIsCutOff(Case run) throws Exception {
        HeldLock lock = withSecondWaiting(run, 0);
        lock.first.worker().cutOff(() -> {
            lock.first.worker().expireSessions();
            lock.first.resume();
            run.bench().patience().holds(CONNECTION_LOSS_TIMEOUT, () -> lock.first.hasEndedOrReported(Contender.USE));
        });
        lock.first.expectToStop();
        lock.second.work();
    }

    static void holderLosesItsZnode(Case run) throws Exception {
        HeldLock lock = withSecondWaiting(run, 0);
        run.step("another client deletes the znode of instance 1", lock::deleteFirstZnode);
        lock.first.resume();
        lock.first.expectToStop();
        lock.second.work();
    }

    /** Expires the session of a holder that had to wait for the lock. Its client learns of the expiry before it resumes its work. */
    static void secondHolderExpires(Case run) throws Exception {
        HeldLock lock = withSecondWaiting(run, 0);
        lock.first.work();
        lock.second.awaitAllowedPosition();
        lock.second.worker().expireSessions();
        lock.second.resume();
        lock.second.expectToStop();
    }

    static void ordinaryQueue(Case run) throws Exception {
        OrdinaryData data = run.data();
        int waiters = data.has("more than ten clients wait") ? 11 : 1;
        HeldLock lock = HeldLock.withWaiters(run, LockQueue.create(run, data), waiters);
        String znode = lock.second.join();
        finish(run, lock);
        if (data.has("an instance calls work a second time")) {
            workAgain(run, lock, znode);
        }
        if (data.has("an instance calls work again after it has lost the lock")) {
            lock.second.startAgain();
            lock.second.awaitAllowedPosition();
            run.step(
                    "another client deletes the znode of instance 2",
                    () -> lock.queue.remove(lock.queue.entries().get(0).name()));
            lock.second.resume();
            run.charge(Lock.STOPS, lock.second::expectToStop);
            workAgain(run, lock, znode);
        }
    }

    private static void workAgain(Case run, HeldLock lock, String exampleZnode) throws Exception {
        String holder = lock.queue.add(exampleZnode);
        run.step("another client holds the lock, and instance 2 calls work again", lock.second::startAgain);
        lock.second.awaitAllowedPosition();
        run.step("the other clients leave the queue", () -> lock.queue.remove(holder));
        lock.second.work();
    }

    static void survivesFaults(Case run, ZooKeeperFaults faults) throws Exception {
        HeldLock lock = HeldLock.withWaiters(run, 0);
        Contender second = lock.second;
        Worker worker = second.worker();
        faults.expose(worker);
        Recovery.attempt(run, worker, () -> {
            second.start();
            second.expectToWait();
            faults.whileIdle(worker, () -> {});
            faults.awaitReconnect();
            second.expectToWait();
            lock.first.work();
            second.expectToAcquire(faults);
            faults.whileIdle(worker, worker::release);
            second.expectToEnd();
        });
        faults.end();
        second.expectNoZnode();
    }

    private static HeldLock withSecondWaiting(Case run, int waitersBefore) throws Exception {
        HeldLock lock = HeldLock.withWaiters(run, waitersBefore);
        lock.second.start();
        lock.second.awaitAllowedPosition();
        return lock;
    }

    private static void finish(Case run, HeldLock lock) throws Exception {
        lock.second.awaitAllowedPosition();
        run.stopDisturbing();
        lock.second.awaitAllowedPosition();
        run.step("the other clients leave the queue", lock::removeAll);
        lock.second.work();
    }

    private static void workAlone(Case run, Contender instance) throws Exception {
        instance.start();
        instance.awaitAllowedPosition();
        run.stopDisturbing();
        instance.work();
    }
}
