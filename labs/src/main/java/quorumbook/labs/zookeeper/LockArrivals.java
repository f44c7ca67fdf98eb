package quorumbook.labs.zookeeper;

import static quorumbook.labs.fault.Faults.during;

import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.apache.zookeeper.KeeperException;
import quorumbook.labs.Bench;
import quorumbook.labs.Patience;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.program.NotRunnableException;

/** How copies come into the queue for a lock. */
final class LockArrivals {
    private static final int LEAVING_LATE = 4;
    /** Generous: whoever needs longer for a few round trips is not going to come. */
    static final Duration PATIENCE = Duration.ofSeconds(20);

    private final Bench bench;
    private final LockNotes notes;
    private final String lock;
    private final LockQueue queue;
    private final LockCopies copies;
    private final LockLookout lookout;
    /** Who came while a create was lost on its way, and stands before the copy that had to create again. */
    private volatile Optional<String> stranger = Optional.empty();

    LockArrivals(Bench bench, String lock, LockQueue queue, LockCopies copies, LockLookout lookout) {
        this.bench = bench;
        this.notes = new LockNotes(bench.journal());
        this.lock = lock;
        this.queue = queue;
        this.copies = copies;
        this.lookout = lookout;
    }

    /** Starts a copy, and waits for its znode. */
    boolean joins(LockCopy copy) throws KeeperException, InterruptedException {
        return joins(copy, LockTrial.notQueued(copy.name()));
    }

    private boolean joins(LockCopy copy, String ifNot) throws KeeperException, InterruptedException {
        try {
            copy.start(bench.programs());
        } catch (NotRunnableException e) {
            notes.note(LockTrial.NOT_RUNNABLE, String.valueOf(e.getMessage()));
            return false;
        }
        Patience patience = bench.patience();
        patience.holds(PATIENCE, () -> copies.register(copy) || hasActed(copy));
        if (!copies.register(copy)) {
            Optional<String> did = copy.end()
                    .map(end -> "it " + end)
                    .or(() -> Optional.of("it acquired").filter(words -> copy.has(LockCopy.ACQUIRED)));
            notes.note(ifNot, did, "nothing for " + PATIENCE.toSeconds() + " s", patience);
            return false;
        }
        return copy.queuesWell() && !copies.early();
    }

    private static boolean hasActed(LockCopy copy) {
        return copy.end().isPresent() || copy.has(LockCopy.ACQUIRED);
    }

    /** The create never reaches the server; the copy is told no more than one whose answer is lost. */
    boolean joinsUnasked(LockCopy copy) throws Exception {
        // Another one comes before the copy can look: what was not there before need not be its own znode.
        copy.link()
                .meanwhile(
                        RequestKind.CREATE, lock, () -> stranger = stranger.or(() -> Optional.of(copies.comesLast())));
        return joinsDuring(
                new Fault.LostRequest(copy.link(), RequestKind.CREATE, lock),
                copy,
                () -> joins(copy, LockTrial.AFTER_LOST_REQUEST));
    }

    /** Whoever waits for that one is told, and waits for the one before. */
    void strangerLeaves() {
        stranger.ifPresent(copies::leaves);
    }

    /** The create reaches the server; its answer does not come back. */
    boolean joinsUnheard(LockCopy copy, List<LockCopy> waiting) throws Exception {
        boolean joined = joinsDuring(new Fault.LostReply(copy.link(), RequestKind.CREATE, lock), copy, () -> {
            boolean seen = joins(copy);
            // Until it looks, another one comes: the last in the queue need not be its own znode.
            String another = copies.comesLast();
            // No watch within that time is nothing that ends a trial: it is judged when a znode goes.
            Patience patience = bench.patience();
            boolean settled = patience.holds(
                    LockLookout.SETTLING,
                    () -> !seen || hasActed(copy) || lookout.watches(copy) || lookout.allWait(waiting));
            copies.leaves(another);
            boolean forItself = !settled && lookout.watchesItself(copy);
            if (forItself) {
                notes.note(LockTrial.WAITS_FOR_ITSELF, Optional.empty(), copy.znode(), patience);
            }
            return seen && !forItself;
        });
        if (!copy.isQueued()) {
            return false;
        }
        List<String> own = queue.places().stream()
                .filter(place -> place.session() == copy.session())
                .map(LockQueue.Place::name)
                .toList();
        notes.note(LockTrial.AFTER_LOST_REPLY, LockTrial.noted(own));
        copy.end().ifPresent(end -> notes.note(LockTrial.ENDED_UNHEARD, end));
        return joined && own.size() == 1 && copy.end().isEmpty() && !copies.early();
    }

    private boolean joinsDuring(Fault fault, LockCopy copy, Callable<Boolean> joins) throws Exception {
        try {
            return during(fault, bench.cluster(), bench.journal(), joins::call);
        } catch (ClusterException e) {
            if (LockTrial.hasNoZnode(bench.history(), copy.name())) {
                // Nothing was lost, because the copy has created nothing: that is what there is to judge.
                return false;
            }
            throw e;
        }
    }

    /**
     * The znode before its own goes when it has been told of it, and does not watch it yet. That happens at each of its
     * first looks, since a program may read the queue several times before it chooses whom to watch.
     */
    boolean joinsLate(LockCopy copy) throws KeeperException, InterruptedException {
        Deque<String> before = new ConcurrentLinkedDeque<>();
        for (int ours = 0; ours < LEAVING_LATE; ours++) {
            before.push(copies.comesLast());
        }
        Runnable lastLeaves = () -> Optional.ofNullable(before.poll()).ifPresent(copies::leaves);
        copy.link().meanwhile(RequestKind.GET_CHILDREN, lock, () -> {
            // Who looks at the queue before it has a place in it does not choose whom to watch.
            if (copies.register(copy)) {
                lastLeaves.run();
            }
        });
        boolean joined = joins(copy);
        bench.patience().holds(LockLookout.SETTLING, () -> before.size() < LEAVING_LATE || !joined || hasActed(copy));
        AtRest.await(copy.link());
        while (!before.isEmpty()) {
            lastLeaves.run();
        }
        return joined;
    }
}
