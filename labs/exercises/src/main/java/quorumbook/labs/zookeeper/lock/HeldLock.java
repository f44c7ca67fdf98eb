package quorumbook.labs.zookeeper.lock;

import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.kit.Case;

/**
 * The starting state of most lock cases. Instance 1 of the learner's program holds the lock, simulated waiters follow it in the queue, and
 * instance 2 has not joined yet.
 *
 * <p>The waiters are znodes that the exercise creates with the same name prefix as the znode of instance 1. Instance 1 could mistake them
 * for its own znode, so the scenarios keep it blocked while a waiter exists.
 */
final class HeldLock {
    final LockQueue queue;
    final Contender first;
    final Contender second;

    private final Case run;

    // Guarded by this.
    private final List<String> waiterZnodes = new ArrayList<>();
    private String firstZnode = "";
    private boolean firstCrashed;

    private HeldLock(Case run, LockQueue queue) {
        this.run = run;
        this.queue = queue;
        this.first = new Contender(run, queue, "instance 1");
        this.second = new Contender(run, queue, "instance 2");
    }

    static HeldLock withWaiters(Case run, int waiters) throws Exception {
        return withWaiters(run, LockQueue.create(run), waiters);
    }

    static HeldLock withWaiters(Case run, LockQueue queue, int waiters) throws Exception {
        HeldLock lock = new HeldLock(run, queue);
        lock.firstZnode = lock.first.join();
        run.charge(Lock.NEXT_ACQUIRES, lock.first::awaitAllowedPosition);
        for (int each = 0; each < waiters; each++) {
            run.step("another client joins the queue", lock::addWaiter);
        }
        return lock;
    }

    synchronized void addWaiter() throws Exception {
        waiterZnodes.add(queue.add(firstZnode));
    }

    /** Adds a waiter that {@code getChildren} lists before the given znode. The waiter stays until the case ends. */
    synchronized void addWaiterListedBefore(String znode) throws Exception {
        queue.addListedBefore(znode, firstZnode);
    }

    synchronized void deleteFirstZnode() throws Exception {
        queue.remove(firstZnode);
    }

    /** Removes the last simulated waiter. If no waiter is left, crashes instance 1. */
    synchronized void removeLast() throws Exception {
        if (!waiterZnodes.isEmpty()) {
            queue.remove(waiterZnodes.remove(waiterZnodes.size() - 1));
        } else if (!firstCrashed) {
            crashFirst();
        }
    }

    synchronized void crashFirst() throws Exception {
        firstCrashed = true;
        first.worker().crash();
    }

    synchronized boolean hasFirstCrashed() {
        return firstCrashed;
    }

    /** Returns the abbreviated znode names of the simulated waiters. */
    synchronized List<String> waiters() {
        return waiterZnodes.stream().map(LockQueue::abbreviated).toList();
    }

    synchronized void removeWaiter(String abbreviated) throws Exception {
        queue.remove(waiterZnodes.remove(waiters().indexOf(abbreviated)));
    }

    void predecessorCrashes() throws Exception {
        run.step("the predecessor of instance 2 crashes", this::removeLast);
    }

    synchronized void removeAll() throws Exception {
        while (!waiterZnodes.isEmpty() || !firstCrashed) {
            removeLast();
        }
    }
}
