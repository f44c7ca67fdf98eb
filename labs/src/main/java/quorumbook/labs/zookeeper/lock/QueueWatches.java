package quorumbook.labs.zookeeper.lock;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import quorumbook.labs.Patience;
import quorumbook.labs.history.Waited;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Trial;

/** Records what the waiting copies watch, and how many are notified when a znode of the queue goes. */
final class QueueWatches {
    static final Duration SETTLING = Duration.ofSeconds(10);

    /** A program that only checks now and then that its watch is still there stays below this. */
    static final int POLLING_REQUESTS = 50;

    /** Requests that may still have been in flight. */
    private static final int A_FEW = 10;

    private final Trial trial;
    private final LockQueue queue;
    private final Contenders copies;

    /** No copy set a watch in all the time that it had, so there is no point in waiting for one again. */
    private boolean nobodyWatches;

    /** The last wait for watches, if it timed out. */
    private Optional<Waited> timeout = Optional.empty();

    QueueWatches(Trial trial, LockQueue queue, Contenders copies) {
        this.trial = trial;
        this.queue = queue;
        this.copies = copies;
    }

    private LockQueue.Watching onOthers() {
        // The watches are read first, because a znode that goes takes its watches along.
        return queue.watching()
                .on(Set.copyOf(queue.names()))
                .byOthers(copies.all().stream()
                        .filter(Contender::isQueued)
                        .collect(Collectors.toMap(Contender::znode, Contender::session)));
    }

    boolean watchesAnother(Contender copy) {
        return !onOthers().watchedBy(copy.session()).isEmpty();
    }

    boolean allWatch(List<Contender> waiting) {
        return onOthers().of(waiting.stream().map(Contender::session).toList()) >= waiting.size();
    }

    /** Waits until each waiting copy has a watch, and records the watches. Returns whether the scenario can go on. */
    boolean settle(List<Contender> waiting) throws InterruptedException {
        if (!waiting.isEmpty()) {
            if (!nobodyWatches) {
                Patience patience = trial.bench().patience();
                timeout = patience.holds(SETTLING, () -> allWatch(waiting) || copies.isExclusionBroken())
                        ? Optional.empty()
                        : Optional.of(patience.waited());
                if (timeout.isPresent() && oneWatchesAMissingZnode(waiting)) {
                    return false;
                }
            }
            nobodyWatches = record(waiting).all() == 0;
        }
        return !copies.isExclusionBroken();
    }

    private boolean oneWatchesAMissingZnode(List<Contender> waiting) {
        LockQueue.Watching all = queue.watching();
        for (Contender copy : waiting) {
            List<String> watched = all.watchedBy(copy.session());
            if (!watched.isEmpty() && !watchesAnother(copy)) {
                trial.note(
                        LockNotes.STUCK,
                        new LockNotes.Stuck(
                                Message.of("{0} watches a znode that is in the queue", copy),
                                Message.of("it waits for {0}, which had gone", LockNotes.abbreviated(watched.get(0)))),
                        timeout);
                return true;
            }
        }
        return false;
    }

    LockQueue.Watching record(List<Contender> waiting) {
        LockQueue.Watching seen = onOthers();
        waiting.forEach(copy -> trial.note(LockNotes.WATCHED_BY.of(copy), seen.watchedBy(copy.session())));
        trial.note(LockNotes.CHILD_WATCHES, seen.onChildren());
        return seen;
    }

    /** Records which copy keeps sending requests although it has a watch. Polling without a watch shows when a znode goes. */
    void recordPoller(List<Contender> waiting) throws InterruptedException {
        if (nobodyWatches) {
            return;
        }
        Map<Contender, Long> before = waiting.stream()
                .collect(Collectors.toMap(
                        copy -> copy, copy -> copy.worker().link().requests()));
        IntFunction<Optional<Contender>> sent = count -> waiting.stream()
                .filter(copy -> copy.worker().link().requests() >= before.getOrDefault(copy, 0L) + count)
                .findFirst();
        Patience patience = trial.bench().patience();
        Waited waited = patience.quiet(Idle.MOMENT, () -> sent.apply(A_FEW).isPresent());
        if (sent.apply(A_FEW).isPresent()) {
            patience.holds(Polling.SILENCE, () -> sent.apply(POLLING_REQUESTS).isPresent());
            waited = patience.waited();
        }
        Optional<String> poller = sent.apply(POLLING_REQUESTS).map(Contender::toString);
        trial.note(
                LockNotes.POLLER,
                poller.orElse(LockNotes.NOBODY),
                poller.isPresent() ? Optional.empty() : Optional.of(waited));
    }

    /** Starts counting notifications. The result records the count under the name of its cause. */
    Consumer<String> countNotifications() {
        LockQueue.Told before = queue.told();
        Optional<Waited> timeoutBefore = timeout;
        return cause -> {
            LockQueue.Told now = queue.told();
            trial.note(
                    LockNotes.NOTIFIED.of(cause),
                    new LockQueue.Told(now.deleted() - before.deleted(), now.children() - before.children()),
                    now.equals(before) ? timeoutBefore : Optional.empty());
        };
    }
}
