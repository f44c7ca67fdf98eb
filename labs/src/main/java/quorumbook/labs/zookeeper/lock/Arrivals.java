package quorumbook.labs.zookeeper.lock;

import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import quorumbook.labs.Patience;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.program.NotRunnableException;

/** The ways in which a copy joins the queue. Each method ends the trial if the copy does not queue properly. */
record Arrivals(Trial trial, String lock, LockQueue queue, Contenders copies, QueueWatches watches) {
    private static final int VANISHING_PREDECESSORS = 4;

    void join(Contender copy) throws NotRunnableException, InterruptedException {
        trial.continueIf(joins(copy, LockNotes.NO_ZNODE.of(copy)));
    }

    private boolean joins(Contender copy, Note<String> ifNot) throws NotRunnableException, InterruptedException {
        copy.worker().start(Call.of("work", lock));
        Patience patience = trial.bench().patience();
        patience.holds(Worker.CALL_TIMEOUT, () -> copies.register(copy) || hasActed(copy));
        if (!copies.register(copy)) {
            Optional<String> did = copy.end()
                    .or(() -> Optional.of("acquired").filter(copy::has))
                    .map(what -> Message.of("it {0}", what));
            LockNotes.outcome(
                    trial, ifNot, did, Message.of("nothing for {0} s", Worker.CALL_TIMEOUT.toSeconds()), patience);
            return false;
        }
        return copy.hasEphemeralSequential() && !copies.isExclusionBroken();
    }

    private static boolean hasActed(Contender copy) {
        return copy.end().isPresent() || copy.has(Contender.ACQUIRED);
    }

    /** Its create never arrives, and another znode appears meanwhile, which it must not take for its own. Returns that znode. */
    Optional<String> joinWithLostRequest(Contender copy) throws Exception {
        AtomicReference<@Nullable String> other = new AtomicReference<>();
        copy.worker()
                .beforeReply(
                        RequestKind.CREATE,
                        lock,
                        () -> other.set(Objects.requireNonNullElseGet(other.get(), copies::addPlaceholder)));
        AtomicBoolean joined = new AtomicBoolean();
        trial.during(
                new Fault.LostRequest(copy.worker().link(), RequestKind.CREATE, lock),
                () -> joined.set(joins(copy, LockNotes.NO_ZNODE_AFTER_LOST_REQUEST)));
        trial.continueIf(joined.get());
        return Optional.ofNullable(other.get());
    }

    /** Its create is applied and the reply is lost. Another znode follows, so the last in the queue is not its own. */
    void joinWithLostReply(Contender copy, List<Contender> waiting) throws Exception {
        AtomicBoolean joined = new AtomicBoolean();
        trial.during(new Fault.LostReply(copy.worker().link(), RequestKind.CREATE, lock), () -> {
            boolean queued = joins(copy, LockNotes.NO_ZNODE.of(copy));
            String other = copies.addPlaceholder();
            // A missing watch does not end the trial here; it is judged when a znode goes.
            Patience patience = trial.bench().patience();
            boolean settled = patience.holds(
                    QueueWatches.SETTLING,
                    () -> !queued || hasActed(copy) || watches.watchesAnother(copy) || watches.allWatch(waiting));
            queue.remove(other);
            boolean waitsForItself =
                    !settled && queue.watching().watchedBy(copy.session()).contains(copy.znode());
            if (waitsForItself) {
                trial.note(LockNotes.WAITS_FOR_ITSELF, copy.znode(), Optional.of(patience.waited()));
            }
            joined.set(queued && !waitsForItself);
        });
        trial.continueIf(copy.isQueued());
        List<String> own = queue.places().stream()
                .filter(place -> place.session() == copy.session())
                .map(LockQueue.Place::name)
                .toList();
        trial.note(LockNotes.ZNODES_AFTER_LOST_REPLY, own);
        copy.end().ifPresent(end -> trial.note(LockNotes.END_AFTER_LOST_REPLY, end));
        trial.continueIf(joined.get() && own.size() == 1 && copy.end().isEmpty() && !copies.isExclusionBroken());
    }

    /** Its predecessor goes between its getChildren and its watch. That repeats, since a program may list the queue several times. */
    void joinBehindVanishingPredecessors(Contender copy) throws NotRunnableException, InterruptedException {
        Deque<String> before = new ConcurrentLinkedDeque<>();
        for (int each = 0; each < VANISHING_PREDECESSORS; each++) {
            before.push(copies.addPlaceholder());
        }
        Runnable lastLeaves = () -> Optional.ofNullable(before.poll()).ifPresent(queue::remove);
        // A copy that lists the queue before it has joined is not choosing a predecessor yet.
        copy.worker().beforeReply(RequestKind.GET_CHILDREN, lock, () -> {
            if (copies.register(copy)) {
                lastLeaves.run();
            }
        });
        join(copy);
        trial.bench()
                .patience()
                .holds(QueueWatches.SETTLING, () -> before.size() < VANISHING_PREDECESSORS || hasActed(copy));
        Idle.await(copy.worker().link());
        while (!before.isEmpty()) {
            lastLeaves.run();
        }
    }
}
