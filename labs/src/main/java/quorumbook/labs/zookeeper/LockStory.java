package quorumbook.labs.zookeeper;

import static quorumbook.labs.fault.Faults.during;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.zookeeper.KeeperException;
import quorumbook.labs.Bench;
import quorumbook.labs.Patience;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Recorder;
import quorumbook.labs.observe.Stored;

/**
 * What happens to eight copies in a trial. They come one after the other, so that their order is known; each that acquires
 * stands still until the story lets it go on. What each meets with is drawn. The story ends early where a copy does what
 * none may do: the judges say so.
 */
final class LockStory implements AutoCloseable {
    static final int COPIES = 8;
    /** In the order of a hash table with so few names each place is taken soon. */
    private static final int MOST_LATE = 30;

    /** Several times as long as a client pauses before it calls again; whoever has closed it calls no more. */
    private static final Duration NOTICING = Pause.AT_MOST.multipliedBy(3);

    /** In which a copy that was told that its session is lost goes on with its work, if it does. */
    private static final Duration TEMPTATION = Duration.ofSeconds(3);

    private final String lock;
    private final Bench bench;
    private final Cluster cluster;
    private final Recorder recorder;
    private final LockNotes notes;
    private final LockQueue queue;
    private final LockCopies copies;
    private final LockRoles roles;
    private final LockLookout lookout;
    /** Who waits for the lock, in the order of the queue. */
    private final List<LockCopy> waiting = new ArrayList<>();

    private LockStory(String lock, Bench bench, LockQueue queue, LockCopies copies, LockRoles roles) {
        this.lock = lock;
        this.bench = bench;
        this.cluster = bench.cluster();
        this.recorder = bench.journal();
        this.notes = new LockNotes(recorder);
        this.queue = queue;
        this.copies = copies;
        this.roles = roles;
        this.lookout = new LockLookout(bench, queue, copies);
    }

    /** @param lock an empty znode, with a number by which trials of one attempt differ */
    static LockStory about(String lock, Bench bench) throws KeeperException, InterruptedException {
        LockQueue queue = LockQueue.of(lock, bench);
        long seed = bench.given().seed() + LockTrial.place(lock).orElse(0);
        return new LockStory(lock, bench, queue, new LockCopies(COPIES, lock, queue, bench), LockRoles.draw(seed));
    }

    void tell() throws Exception {
        notes.note(History.TRIAL, lock);
        notes.note(LockTrial.COPIES, Integer.toString(COPIES));
        notes.note(LockTrial.UNHEARD, copy(roles.unheard()).name());
        notes.note(LockTrial.UNASKED, copy(roles.unasked()).name());
        notes.note(LockTrial.CUT_OFF, copy(roles.cutOff()).name());
        notes.note(LockTrial.WITHOUT_ZNODE, copy(roles.losesItsZnode()).name());
        bench.programs().expect(COPIES);
        boolean whole = queueForms() && aWaiterDies() && holdersFollow() && restEnds();
        copies.requireSessions(Stored.on(cluster, NodeId.zk(1)).sessionEnds());
        notes.note(LockTrial.ENDED, whole ? LockTrial.WHOLE : "early");
    }

    private boolean queueForms() throws Exception {
        bench.phase(COPIES + " copies queue");
        LockArrivals arrivals = new LockArrivals(bench, lock, queue, copies, lookout);
        boolean well = arrivals.joins(copy(1)) && acquires(copy(1), "it is alone in the queue");
        for (int number = 2; well && number <= COPIES; number++) {
            LockCopy copy = copy(number);
            waiting.add(copy);
            if (number == roles.unheard()) {
                well = arrivals.joinsUnheard(copy, waiting);
            } else if (number == roles.unasked()) {
                well = arrivals.joinsUnasked(copy);
            } else if (number == roles.late()) {
                well = arrivals.joinsLate(copy);
            } else {
                well = arrivals.joins(copy);
            }
        }
        if (!well || !lookout.settle(waiting)) {
            return false;
        }
        arrivals.strangerLeaves();
        return lookout.settle(waiting);
    }

    private boolean aWaiterDies() throws Exception {
        LockCopy dying = copy(roles.diesWaiting());
        waiting.remove(dying);
        bench.phase(dying.name() + " dies while it waits");
        boolean settled = disappears(dying, () -> lookout.settle(waiting));
        if (settled) {
            // One of them has been told, and waits again.
            lookout.noteRest(waiting);
        }
        return settled;
    }

    /** Until none waits. */
    private boolean holdersFollow() throws Exception {
        for (LockRoles.Holder each : roles.holders().subList(0, waiting.size())) {
            LockCopy holder = copy(each.copy());
            LockCopy next = waiting.remove(0);
            bench.phase(holder.name() + " has the lock");
            boolean follows = switch (each.fate()) {
                case RELEASES -> releases(holder, next);
                case DIES -> disappears(holder, () -> acquires(next, holder.name() + " died"));
                case LOSES_ITS_ZNODE -> losesItsZnode(holder, next);
                case IS_CUT_OFF -> isCutOff(holder, next);
            };
            if (!follows || !lookout.settle(waiting)) {
                return false;
            }
            if (holder == copy(1)) {
                oneComesLate();
            }
        }
        return true;
    }

    /**
     * Whoever orders the queue by whole names, or not at all, may have been lucky until now: one more comes, whose name begins
     * as that of the first copy did, and of which everybody is told before they are told of the last who waits.
     */
    private void oneComesLate() throws KeeperException, InterruptedException {
        String last = waiting.get(waiting.size() - 1).znode();
        String late = copies.comesLast();
        for (int once = 1; once < MOST_LATE && !queue.lists(late, last); once++) {
            copies.leaves(late);
            late = copies.comesLast();
        }
    }

    private boolean releases(LockCopy holder, LockCopy next) throws InterruptedException {
        LockLookout.Going going = lookout.new Going();
        holder.goOn();
        if (!acquires(next, holder.name() + " released")) {
            return false;
        }
        going.noteTold("the release of " + holder.name());
        return true;
    }

    /** Its process goes, and its session with it, as if the time-out had passed. */
    private boolean disappears(LockCopy copy, Callable<Boolean> then) throws Exception {
        LockLookout.Going going = lookout.new Going();
        copy.kill();
        boolean good = during(expiry(copy), cluster, recorder, () -> awaitGone(copy) && then.call());
        going.noteTold("the end of " + copy.name());
        return good;
    }

    /** Somebody else deletes its znode: the next one holds the lock, though this one's session lives. */
    private boolean losesItsZnode(LockCopy holder, LockCopy next) throws InterruptedException {
        holder.loses();
        copies.leaves(holder.znode());
        recorder.note(at -> new Event.Gone(at, holder.name(), "its znode was deleted"));
        return acquires(next, "the znode of " + holder.name() + " was deleted");
    }

    private boolean isCutOff(LockCopy holder, LockCopy next) throws Exception {
        boolean followed = during(new Fault.ClientsCut(holder.link()), cluster, recorder, () -> {
            holder.loses();
            long refused = holder.link().refusals();
            boolean acquired = during(
                    expiry(holder),
                    cluster,
                    recorder,
                    () -> awaitGone(holder) && acquires(next, holder.name() + " lost its session"));
            // Its session ends at once here; in truth it would have had the whole time-out to notice that nobody
            // answers. Its client says so from when it has called in vain.
            Patience patience = bench.patience();
            patience.holds(NOTICING, () -> holder.link().refusals() > refused);
            notes.note(LockTrial.TIME_TO_NOTICE, Optional.empty(), "over", patience);
            holder.goOn();
            Eventually.holds(TEMPTATION, () -> isDecided(holder));
            return acquired;
        });
        if (followed) {
            noteEnd(LockTrial.ENDED_CUT_OFF, holder);
        }
        return followed;
    }

    private void noteEnd(String name, LockCopy holder) throws InterruptedException {
        Patience patience = bench.patience();
        patience.holds(LockLookout.SETTLING, () -> isDecided(holder));
        notes.note(name, holder.end(), LockTrial.NOT_ENDED, patience);
    }

    /** Lets the last one do its work; who has released ends then. */
    private boolean restEnds() throws InterruptedException {
        // While the last one holds the lock: whoever works all the same does so beside it.
        LockCopy withoutZnode = copy(roles.losesItsZnode());
        withoutZnode.goOn();
        noteEnd(LockTrial.ENDED_WITHOUT_ZNODE, withoutZnode);
        List<LockCopy> released = roles.holders().stream()
                .filter(holder -> holder.fate() == LockRoles.Fate.RELEASES)
                .map(holder -> copy(holder.copy()))
                .toList();
        released.get(released.size() - 1).goOn();
        Patience patience = bench.patience();
        patience.holds(
                LockArrivals.PATIENCE,
                () -> released.stream().allMatch(copy -> copy.end().isPresent()));
        for (LockCopy copy : released) {
            notes.note(LockTrial.endOf(copy.name()), copy.end(), LockTrial.NOT_ENDED, patience);
        }
        return true;
    }

    private static boolean isDecided(LockCopy holder) {
        return holder.has(LockCopy.USE) || holder.end().isPresent();
    }

    private Fault expiry(LockCopy copy) {
        return new Fault.SessionExpired(copy.name(), copy.session(), copy.password());
    }

    private boolean awaitGone(LockCopy copy) throws InterruptedException {
        if (!Eventually.holds(
                LockArrivals.PATIENCE,
                () -> queue.places().stream().noneMatch(place -> place.session() == copy.session()))) {
            throw new ClusterException("The session of " + copy.name() + " ended, and yet its znode is there.");
        }
        return true;
    }

    /** Waits until that copy acquires, or another does, or it becomes clear that nobody will. */
    private boolean acquires(LockCopy next, String since) throws InterruptedException {
        Patience patience = bench.patience();
        Eventually.Sight<Optional<String>> waited = patience.look(
                LockArrivals.PATIENCE,
                copies::leftBehind,
                left -> left.isPresent() || next.has(LockCopy.ACQUIRED) || copies.anotherAcquired(next));
        if (next.has(LockCopy.ACQUIRED)) {
            return !copies.early();
        }
        if (!copies.anotherAcquired(next)) {
            String expected = next.name() + " to acquire when " + since + "; ";
            Optional<String> why =
                    waited.last().flatMap(left -> left).or(() -> next.end().map(end -> next.name() + " " + end));
            String nobody = "nobody acquired within " + LockArrivals.PATIENCE.toSeconds() + " s";
            notes.note(LockTrial.STUCK, why.map(expected::concat), expected + nobody, patience);
            lookout.noteWatches(List.of(next));
        }
        return false;
    }

    private LockCopy copy(int number) {
        return copies.copy(number);
    }

    @Override
    public void close() {
        copies.close();
    }
}
