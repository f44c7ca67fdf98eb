package quorumbook.labs.zookeeper.lock;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Message;

/**
 * A snapshot of one worker's znodes and watches, and of the lock's queue. All lists hold full paths.
 *
 * @param queue the znodes of the queue, in the order of their sequence numbers
 * @param ownZnodes the znodes in the queue that belong to the worker
 */
record Position(String lock, boolean acquired, List<String> watchedPaths, List<String> queue, List<String> ownZnodes) {

    /** A mistake that no later step of the worker can correct, with the claim that it breaks. */
    record Violation(Claim claim, String expected, String actual) {}

    /** Whether the worker has one znode, and holds the lock if that znode is first, or otherwise watches the preceding znode. */
    boolean isAtAllowedPosition() {
        return ownZnodes.size() == 1
                && (queueIndex() == 0 ? acquired : watchedPaths.contains(queue.get(queueIndex() - 1)));
    }

    boolean isWaiting() {
        return ownZnodes.size() == 1 && queueIndex() > 0;
    }

    private int queueIndex() {
        return queue.indexOf(ownZnodes.get(0));
    }

    Optional<Violation> violation() {
        if (ownZnodes.size() != 1) {
            return Optional.empty();
        }
        if (acquired && queueIndex() > 0) {
            return Optional.of(new Violation(
                    Lock.ONE_HOLDER,
                    "only the first instance in the queue acquires the lock",
                    Message.of(
                            "the instance with {0} acquired it, although {1} is the first",
                            LockQueue.abbreviated(ownZnodes.get(0)), LockQueue.abbreviated(queue.get(0)))));
        }
        String expectedWatch = "a waiting instance watches only its predecessor";
        if (!acquired && watchedPaths.contains(lock)) {
            return Optional.of(new Violation(
                    Lock.ONE_WOKEN, expectedWatch, "it watches the lock itself, so a change wakes all instances"));
        }
        return watchedAmong(queue.subList(queueIndex() + 1, queue.size()))
                .map(later ->
                        new Violation(Lock.IN_ORDER, "an instance waits only for those that came before it", later))
                .or(() -> watchedAmong(queue.subList(0, Math.max(0, queueIndex() - 1)))
                        .map(earlier -> new Violation(Lock.ONE_WOKEN, expectedWatch, earlier)));
    }

    private Optional<String> watchedAmong(List<String> znodes) {
        return znodes.stream()
                .filter(watchedPaths::contains)
                .findFirst()
                .map(znode -> Message.of(
                        "the instance with {0} watches {1}",
                        LockQueue.abbreviated(ownZnodes.get(0)), LockQueue.abbreviated(znode)));
    }

    /** Explains why {@link #isAtAllowedPosition} is false. */
    @Override
    public String toString() {
        if (ownZnodes.size() != 1) {
            return ownZnodes.isEmpty()
                    ? "it has no znode in the queue"
                    : Message.of(
                            "it has {0} znodes in the queue: {1}",
                            ownZnodes.size(),
                            ownZnodes.stream().map(LockQueue::abbreviated).toList());
        }
        if (watchedPaths.equals(ownZnodes)) {
            return "it watches only its own znode";
        }
        return watchedPaths.stream()
                .filter(znode -> !queue.contains(znode))
                .findFirst()
                .map(gone -> Message.of("it waits for {0}, which has gone", LockQueue.abbreviated(gone)))
                .orElse(
                        queueIndex() == 0
                                ? "its znode is the first, but it has not reported acquired"
                                : "it has no watch on its predecessor");
    }
}
