package quorumbook.labs.zookeeper.sessions;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Patience;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.Handshake;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Waited;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.ConnectionErrors;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Subtree;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.workload.TreeWalk;
import quorumbook.labs.workload.WatchQueue;
import quorumbook.labs.workload.ZooKeeperClient;

/** Disconnects the program briefly, expires two sessions in a row, disconnects the third, and loses the reply to a create. */
final class RegisterScenario {
    /** The shortest session that outlasts {@link #DISCONNECT} and two reconnect delays. */
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(8);

    static final Duration REGISTER_WITHIN = Duration.ofSeconds(15);

    /** The second expiry shows whether the program also watches a session that it has renewed. */
    static final int EXPIRIES = 2;

    static final Note<String> FOLDER = Note.text("registration-trial");
    static final Note<String> OVER = Note.text("registration-trial-over");
    static final Note<Long> REQUIRED_TIMEOUT = Note.number("least-session-timeout");
    static final Note<Long> TIMEOUT = Note.number("session-timeout");
    static final Note<Reconnect> RECONNECT = Note.choice("came-back", Reconnect.class);
    static final Note<String> QUIET = Note.text("time-for-a-second-registration");
    static final Note<Boolean> OWN_SESSION = Note.flag("registered-again-by-itself");

    // Each of these three is followed by a snapshot of the folder.
    static final Note<String> AFTER_START = Note.text("registered-after-start");
    static final Note<String> AFTER_CUT = Note.text("registered-after-cut");
    static final Note<String> AFTER_EXPIRY = Note.text("registered-after-expiry");

    /** Long enough for a program that polls its client's state to see it disconnected. */
    private static final Duration DISCONNECT = Duration.ofSeconds(3);

    /** Time in which a program that reacts to an event registers a second time. */
    private static final Duration SETTLE = Duration.ofMillis(500);

    private static final Duration LATE = ConnectionErrors.RECONNECT_DELAY.plus(SETTLE);

    /** Whether the client reconnected to its session. */
    enum Reconnect {
        IN_TIME,
        TOO_LATE,
        NOT
    }

    private record Registration(Znode znode, Handshake session) {}

    private final Trial trial;
    private final Worker worker;
    private final ClientLink link;
    private final String folder;
    private final ZooKeeper observer;
    private final Set<String> present = ConcurrentHashMap.newKeySet();

    /** The longest time so far from a disconnect to the next registration. */
    private Duration slowest = Duration.ZERO;

    RegisterScenario(Trial trial) throws KeeperException, InterruptedException {
        this.trial = trial;
        this.worker = trial.worker("program");
        this.link = worker.link();
        this.folder = trial.freshZnode("members");
        this.observer = trial.closeAtEnd(ZooKeeperClient.open(
                        "registry",
                        trial.cluster().connectString(),
                        Worker.CALL_TIMEOUT,
                        trial.bench().journal()))
                .zooKeeper();
    }

    void run() throws Exception {
        trial.phase("your program registers");
        trial.note(FOLDER, folder);
        trial.note(REQUIRED_TIMEOUT, MIN_TIMEOUT.toMillis());
        observer.addWatch(folder, this::changed, AddWatchMode.PERSISTENT_RECURSIVE);
        worker.start(Call.of("keepRegistered", folder));
        Patience patience = trial.bench().patience();
        boolean came = patience.holds(
                Worker.CALL_TIMEOUT,
                () -> !present.isEmpty() || worker.failure().isPresent());
        Optional<Registration> current =
                only(snapshot(AFTER_START, came, patience)).filter(this::isLongEnough);
        long begun = System.nanoTime();
        if (current.isPresent() && disconnect(current.get())) {
            for (int expiry = 0; expiry < EXPIRIES && current.isPresent(); expiry++) {
                current = expire(current.get());
            }
            // A program may treat a renewed session differently from its first.
            if (current.isPresent() && isLongEnough(current.get()) && disconnect(current.get())) {
                // A program that renews on a timer from the first disconnect does so by then.
                Duration rest = current.get()
                        .session()
                        .timeout()
                        .plus(SETTLE.multipliedBy(3))
                        .minusNanos(System.nanoTime() - begun);
                if (!rest.isNegative()) {
                    settle(rest);
                }
                loseReply(current.get());
            }
        }
        worker.recordEnd();
        trial.note(OVER, folder);
    }

    private void changed(WatchedEvent event) {
        Znodes.recordChange(trial.bench(), event);
        switch (event.getType()) {
            case NodeCreated -> present.add(event.getPath());
            case NodeDeleted -> present.remove(event.getPath());
            default -> {
                // Other events register nobody.
            }
        }
    }

    /** @param inTime false if the wait before it timed out */
    private List<Znode> snapshot(Note<String> when, boolean inTime, Patience patience)
            throws KeeperException, InterruptedException {
        Optional<Waited> timeout =
                inTime && !worker.failedOnItsConnection() ? Optional.empty() : Optional.of(patience.waited());
        Event.TreeSeen seen = TreeWalk.see(observer, folder, trial.bench().clock());
        WatchQueue.drain(observer);
        trial.note(when, folder, timeout);
        trial.record(at -> new Event.TreeSeen(at, folder, seen.znodes()));
        return new Subtree(seen).descendants();
    }

    /** The registration, if there is exactly one and its session was opened through the worker's proxy. */
    private Optional<Registration> only(List<Znode> seen) {
        return link.handshakes().stream()
                .filter(each ->
                        seen.size() == 1 && each.granted() == seen.get(0).ephemeralOwner())
                .reduce((one, next) -> next)
                .map(session -> new Registration(seen.get(0), session));
    }

    private boolean isLongEnough(Registration registration) {
        Duration timeout = registration.session().timeout();
        trial.note(TIMEOUT, timeout.toMillis());
        return timeout.compareTo(MIN_TIMEOUT) >= 0;
    }

    /** Waits for a second registration. */
    private void settle(Duration silence) throws InterruptedException {
        trial.note(QUIET, "over", Optional.of(trial.bench().patience().quiet(silence, () -> present.size() > 1)));
    }

    /** Refuses reconnects to the session but allows new sessions. Returns whether the registration survived. */
    private boolean disconnect(Registration registration) throws Exception {
        trial.phase("its connection is cut");
        // Whether a request is in flight must not be left to chance.
        Idle.await(link);
        long session = registration.session().granted();
        int before = link.handshakes().size();
        Patience patience = trial.bench().patience();
        long begun = System.nanoTime();
        trial.during(new Fault.SessionCutOff(worker.name(), link, session), () -> awaitFailedReconnect(patience));
        Callable<Boolean> decided = () -> reconnect(session, before) != Reconnect.NOT || worker.hasExited();
        patience.holds(
                Worker.CALL_TIMEOUT,
                () -> decided.call() || !present.contains(registration.znode().path()));
        // A client whose session has expired meanwhile still reconnects to be told so.
        patience.holds(LATE, decided);
        settle(Collections.max(List.of(SETTLE, slowest.plus(LATE).minusNanos(System.nanoTime() - begun))));
        boolean hasRun = link.handshakes().size() > before || worker.hasExited();
        trial.note(RECONNECT, reconnect(session, before));
        List<Znode> seen = snapshot(AFTER_CUT, hasRun, patience);
        return seen.size() == 1 && seen.get(0).ephemeralOwner() == session;
    }

    /** Until a reconnect has failed, the client's state says that it is connected. */
    private void awaitFailedReconnect(Patience patience) throws InterruptedException {
        Callable<Boolean> decided = () -> present.size() != 1 || worker.hasExited();
        if (!patience.holds(DISCONNECT, decided)) {
            long calls = link.callsInVain();
            patience.holds(Worker.CALL_TIMEOUT, () -> decided.call() || link.callsInVain() > calls);
        }
    }

    private Reconnect reconnect(long session, int since) {
        return link.handshakes().stream()
                .skip(since)
                .filter(each -> each.asked() == session)
                .map(each -> each.isReturnTo(session) ? Reconnect.IN_TIME : Reconnect.TOO_LATE)
                .reduce(Reconnect.NOT, (one, next) -> next);
    }

    /** Expires the session while its client is disconnected. Returns the next registration, if there is exactly one. */
    private Optional<Registration> expire(Registration registration) throws Exception {
        trial.phase("its session expires");
        int before = link.handshakes().size();
        long begun = System.nanoTime();
        trial.during(new Fault.ClientsCut(link), () -> expireNow(registration));
        Patience patience = trial.bench().patience();
        boolean came = patience.holds(REGISTER_WITHIN, () -> !present.isEmpty() || worker.hasExited());
        slowest = Collections.max(List.of(slowest, Duration.ofNanos(System.nanoTime() - begun)));
        // A program that registered before its client saw Expired may register again when it does.
        patience.holds(
                LATE,
                () -> reconnect(registration.session().granted(), before) == Reconnect.TOO_LATE || worker.hasExited());
        settle(SETTLE);
        Optional<Registration> next = only(snapshot(AFTER_EXPIRY, came, patience));
        trial.note(OWN_SESSION, next.isPresent());
        return next;
    }

    private void expireNow(Registration registration) throws Exception {
        trial.during(
                worker.expiry(registration.session().granted()),
                () -> Eventually.holds(
                        Worker.CALL_TIMEOUT,
                        () -> !present.contains(registration.znode().path())));
    }

    /** The program may give up after this, but it must not create a second znode without looking for the first. */
    private void loseReply(Registration registration) throws Exception {
        if (present.size() > 1) {
            return;
        }
        trial.phase("a reply to its create is lost");
        // The link is not cut as well, since it applies one fault at a time.
        trial.during(new Fault.LostReply(link, RequestKind.CREATE, folder), () -> {
            expireNow(registration);
            if (trial.bench().patience().holds(REGISTER_WITHIN, () -> !present.isEmpty() || worker.hasExited())) {
                settle(LATE.plus(SETTLE));
            }
        });
    }
}
