package quorumbook.labs.zookeeper.lock;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.zookeeper.KeeperException;
import quorumbook.labs.Patience;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.ConnectionErrors;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;

/** The copies join one by one, so their order is known. {@link LockRoles} draws which copy gets which fault. */
final class LockScenario {
    static final int COPIES = 8;

    /** The server lists children in hash order, so a few tries are enough to get a name that is listed early. */
    private static final int MAX_TRIES = 30;

    /** Time in which a copy that has lost its session goes on with its work, if it does. */
    private static final Duration TEMPTATION = Duration.ofSeconds(3);

    private final Trial trial;
    private final String lock;
    private final LockQueue queue;
    private final Contenders copies;
    private final LockRoles roles;
    private final QueueWatches watches;
    private final List<Contender> waiting = new ArrayList<>();

    LockScenario(Trial trial) throws KeeperException, InterruptedException {
        this.trial = trial;
        this.lock = trial.given("locks") + "/trial-" + trial.number();
        Znodes.recreate(trial.bench(), lock, "");
        this.queue = new LockQueue(lock, trial.bench());
        this.copies = new Contenders(trial, lock, queue);
        this.roles = LockRoles.draw(trial.bench().given().seed() + trial.number() - 1);
        this.watches = new QueueWatches(trial, queue, copies);
    }

    void run() throws Exception {
        trial.note(LockNotes.LOCK, lock);
        trial.note(LockNotes.COPIES, (long) COPIES);
        trial.note(LockNotes.LOSES_REPLY, copies.get(roles.unheard()).toString());
        trial.note(LockNotes.LOSES_REQUEST, copies.get(roles.unasked()).toString());
        trial.note(LockNotes.LOSES_SESSION, copies.get(roles.cutOff()).toString());
        trial.note(LockNotes.LOSES_ZNODE, copies.get(roles.losesItsZnode()).toString());
        try {
            queueForms();
            aWaiterDies();
            holdersFollow();
            theRestEnd();
        } finally {
            copies.requireSessions();
        }
    }

    private void queueForms() throws Exception {
        trial.phase(COPIES + " copies queue");
        Arrivals arrivals = new Arrivals(trial, lock, queue, copies, watches);
        arrivals.join(copies.get(1));
        trial.continueIf(acquires(copies.get(1), "it is alone in the queue"));
        Optional<String> placeholder = Optional.empty();
        for (int number = 2; number <= COPIES; number++) {
            Contender copy = copies.get(number);
            waiting.add(copy);
            if (number == roles.unheard()) {
                arrivals.joinWithLostReply(copy, waiting);
            } else if (number == roles.unasked()) {
                placeholder = arrivals.joinWithLostRequest(copy);
            } else if (number == roles.late()) {
                arrivals.joinBehindVanishingPredecessors(copy);
            } else {
                arrivals.join(copy);
            }
        }
        trial.continueIf(watches.settle(waiting));
        placeholder.ifPresent(queue::remove);
        trial.continueIf(watches.settle(waiting));
    }

    private void aWaiterDies() throws Exception {
        Contender dying = copies.get(roles.diesWaiting());
        waiting.remove(dying);
        trial.phase(dying + " dies while it waits");
        trial.continueIf(dies(dying, () -> watches.settle(waiting)));
        watches.recordPoller(waiting);
    }

    private void holdersFollow() throws Exception {
        for (LockRoles.Holder each : roles.holders().subList(0, waiting.size())) {
            Contender holder = copies.get(each.copy());
            Contender next = waiting.remove(0);
            trial.phase(holder + " has the lock");
            boolean follows = switch (each.fate()) {
                case RELEASES -> releases(holder, next);
                case DIES -> dies(holder, () -> acquires(next, holder + " died"));
                case LOSES_ITS_ZNODE -> losesItsZnode(holder, next);
                case IS_CUT_OFF -> isCutOff(holder, next);
            };
            trial.continueIf(follows && watches.settle(waiting));
            if (each.copy() == 1) {
                addOneThatIsListedEarly();
            }
        }
    }

    /** This exposes a program that sorts by whole names, or not at all, and has been lucky so far. */
    private void addOneThatIsListedEarly() {
        String last = waiting.get(waiting.size() - 1).znode();
        String late = copies.addPlaceholder();
        for (int tries = 1;
                tries < MAX_TRIES && queue.names().indexOf(late) > queue.names().indexOf(last);
                tries++) {
            queue.remove(late);
            late = copies.addPlaceholder();
        }
    }

    private boolean releases(Contender holder, Contender next) throws InterruptedException {
        Consumer<String> notifications = watches.countNotifications();
        holder.worker().release();
        trial.continueIf(acquires(next, holder + " released"));
        notifications.accept("the release of " + holder);
        return true;
    }

    private boolean dies(Contender copy, Callable<Boolean> then) throws Exception {
        Consumer<String> notifications = watches.countNotifications();
        copy.lose();
        copy.worker().kill();
        boolean goesOn = expire(copy, then);
        notifications.accept("the end of " + copy);
        return goesOn;
    }

    private boolean losesItsZnode(Contender holder, Contender next) throws InterruptedException {
        holder.lose();
        queue.remove(holder.znode());
        trial.record(at -> new Event.Gone(at, holder.toString(), "its znode was deleted"));
        return acquires(next, Message.of("the znode of {0} was deleted", holder));
    }

    private boolean isCutOff(Contender holder, Contender next) throws Exception {
        ClientLink link = holder.worker().link();
        AtomicBoolean followed = new AtomicBoolean();
        trial.during(new Fault.ClientsCut(link), () -> {
            holder.lose();
            long refused = link.refusals();
            followed.set(expire(holder, () -> acquires(next, holder + " lost its session")));
            // A real expiry would have left it the whole timeout to notice. Its client knows after one failed
            // reconnect.
            Patience patience = trial.bench().patience();
            patience.holds(ConnectionErrors.RECONNECT_DELAY.multipliedBy(3), () -> link.refusals() > refused);
            trial.note(LockNotes.TIME_TO_NOTICE, "over", Optional.of(patience.waited()));
            holder.worker().release();
            Eventually.holds(TEMPTATION, () -> isDecided(holder));
        });
        trial.continueIf(followed.get());
        recordEnd(LockNotes.END_AFTER_LOST_SESSION, holder);
        return true;
    }

    private boolean expire(Contender copy, Callable<Boolean> then) throws Exception {
        AtomicBoolean result = new AtomicBoolean();
        trial.during(copy.worker().expiry(copy.session()), () -> {
            if (!Eventually.holds(
                    Worker.CALL_TIMEOUT,
                    () -> queue.places().stream().noneMatch(place -> place.session() == copy.session()))) {
                throw new ClusterException("The session of " + copy + " ended, but its znode is still there.");
            }
            result.set(then.call());
        });
        return result.get();
    }

    private void theRestEnd() throws InterruptedException {
        // The last copy still holds the lock, so a copy that works without its znode overlaps with it.
        Contender withoutZnode = copies.get(roles.losesItsZnode());
        withoutZnode.worker().release();
        recordEnd(LockNotes.END_AFTER_LOST_ZNODE, withoutZnode);
        List<Contender> releasing = roles.holders().stream()
                .filter(holder -> holder.fate() == LockRoles.Fate.RELEASES)
                .map(holder -> copies.get(holder.copy()))
                .toList();
        releasing.get(releasing.size() - 1).worker().release();
        Patience patience = trial.bench().patience();
        patience.holds(
                Worker.CALL_TIMEOUT,
                () -> releasing.stream().allMatch(copy -> copy.end().isPresent()));
        releasing.forEach(
                copy -> LockNotes.outcome(trial, LockNotes.END.of(copy), copy.end(), LockNotes.NOT_ENDED, patience));
    }

    private void recordEnd(Note<String> note, Contender holder) throws InterruptedException {
        Patience patience = trial.bench().patience();
        patience.holds(QueueWatches.SETTLING, () -> isDecided(holder));
        LockNotes.outcome(trial, note, holder.end(), LockNotes.NOT_ENDED, patience);
    }

    private static boolean isDecided(Contender holder) {
        return holder.has(Contender.USE) || holder.end().isPresent();
    }

    /** Waits until that copy acquires, or a later one does, or none can. */
    private boolean acquires(Contender next, String cause) throws InterruptedException {
        Patience patience = trial.bench().patience();
        Eventually.Sight<Optional<String>> abandoned = patience.look(
                Worker.CALL_TIMEOUT,
                copies::abandonedZnode,
                found -> found.isPresent() || next.has(Contender.ACQUIRED) || copies.laterOneAcquired(next));
        if (next.has(Contender.ACQUIRED)) {
            return !copies.isExclusionBroken();
        }
        if (!copies.laterOneAcquired(next)) {
            Function<String, LockNotes.Stuck> stuck =
                    why -> new LockNotes.Stuck(Message.of("{0} acquires when {1}", next, cause), why);
            Optional<String> why =
                    abandoned.last().flatMap(found -> found).or(() -> next.end().map(end -> next + " " + end));
            LockNotes.outcome(
                    trial,
                    LockNotes.STUCK,
                    why.map(stuck),
                    stuck.apply(Message.of("nobody acquired within {0} s", Worker.CALL_TIMEOUT.toSeconds())),
                    patience);
            watches.record(List.of(next));
        }
        return false;
    }
}
