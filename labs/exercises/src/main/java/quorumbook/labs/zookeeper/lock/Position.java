package quorumbook.labs.zookeeper.lock;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Message;

/**
 * A snapshot of one worker's znodes and watches, and of the lock's queue. All lists hold full paths.
 *
 * @param queue the znodes of the queue, in the order of their sequence numbers
 * @param own the znodes in the queue that belong to the worker
 */
record Position(String lock, boolean acquired, List<String> watched, List<String> queue, List<String> own) {

    /** A mistake that no later step of the worker can correct, with the claim that it breaks. */
    record Violation(Claim claim, String expected, String actual) {}

    /** Whether the worker has one znode, and holds the lock if that znode is first, or otherwise watches the preceding znode. */
    boolean isInPlace() {
        return own.size() == 1 && (place() == 0 ? acquired : watched.contains(queue.get(place() - 1)));
    }

    boolean isWaiting() {
        return own.size() == 1 && place() > 0;
    }

    private int place() {
        return queue.indexOf(own.get(0));
    }

    Optional<Violation> violation() {
        if (own.size() != 1) {
            return Optional.empty();
        }
        if (acquired && place() > 0) {
            return Optional.of(new Violation(
                    Lock.ONE_HOLDER,
                    "only the first instance in the queue acquires the lock",
                    Message.of(
                            "the instance with {0} acquired it, although {1} is the first",
                            LockQueue.abbreviated(own.get(0)), LockQueue.abbreviated(queue.get(0)))));
        }
        String predecessor = "a waiting instance watches only its predecessor";
        if (!acquired && watched.contains(lock)) {
            return Optional.of(new Violation(
                    Lock.ONE_WOKEN, predecessor, "it watches the lock itself, so a change wakes all instances"));
        }
        return watchedAmong(queue.subList(place() + 1, queue.size()))
                .map(later ->
                        new Violation(Lock.IN_ORDER, "an instance waits only for those that came before it", later))
                .or(() -> watchedAmong(queue.subList(0, Math.max(0, place() - 1)))
                        .map(earlier -> new Violation(Lock.ONE_WOKEN, predecessor, earlier)));
    }

    private Optional<String> watchedAmong(List<String> znodes) {
        return znodes.stream()
                .filter(watched::contains)
                .findFirst()
                .map(znode -> Message.of(
                        "the instance with {0} watches {1}",
                        LockQueue.abbreviated(own.get(0)), LockQueue.abbreviated(znode)));
    }

    /** Explains why {@link #isInPlace} is false. */
    @Override
    public String toString() {
        if (own.size() != 1) {
            return own.isEmpty()
                    ? "it has no znode in the queue"
                    : Message.of(
                            "it has {0} znodes in the queue: {1}",
                            own.size(), own.stream().map(LockQueue::abbreviated).toList());
        }
        if (watched.equals(own)) {
            return "it watches only its own znode";
        }
        return watched.stream()
                .filter(znode -> !queue.contains(znode))
                .findFirst()
                .map(gone -> Message.of("it waits for {0}, which has gone", LockQueue.abbreviated(gone)))
                .orElse(
                        place() == 0
                                ? "its znode is the first, but it has not reported acquired"
                                : "it has no watch on its predecessor");
    }
}
