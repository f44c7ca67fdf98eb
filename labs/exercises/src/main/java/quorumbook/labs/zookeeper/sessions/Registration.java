package quorumbook.labs.zookeeper.sessions;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.Handshake;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.ConnectionErrors;
import quorumbook.labs.kit.EarlyExpiry;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.workload.WatchQueue;

/** Runs the learner's {@code keepRegistered} in one case, and checks the znodes that the program creates below its folder. */
final class Registration {
    static final String OTHERS_STAY = "the znodes of other instances stay";

    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(8);
    private static final Duration REGISTER_WITHIN = Duration.ofSeconds(15);

    /** A cut lasts the session timeout minus this margin, which covers the client's idle time before the cut and its reconnect delay. */
    private static final Duration CUT_MARGIN = Duration.ofMillis(4500);

    /** The time that a wrong program gets to register a second time in reaction to an event. */
    private static final Duration REACTION_TIME = Duration.ofMillis(500);

    private final Case run;
    private final Worker worker;
    private final String folder;
    private final ZooKeeper observer;
    private final Set<String> existingPaths = new ConcurrentSkipListSet<>();
    private final Set<String> otherPaths = new ConcurrentSkipListSet<>();
    private volatile List<String> duplicates = List.of();

    /** The one registered znode, and the session that owns it. */
    record Entry(Znode znode, Handshake session) {}

    private Registration(Case run, String folder, ZooKeeper observer) {
        this.run = run;
        this.worker = run.worker("program");
        this.folder = folder;
        this.observer = observer;
    }

    static Registration observe(Case run) throws Exception {
        return observe(run, run.freshZnode("members"));
    }

    static Registration observe(Case run, String folder) throws Exception {
        Registration program =
                new Registration(run, folder, run.client(run.cluster().connectString()));
        program.observer.addWatch(program.folder, program::onWatchEvent, AddWatchMode.PERSISTENT_RECURSIVE);
        return program;
    }

    /** Registers another instance, which the program must neither delete nor take for itself. */
    void addOther(String name) throws Exception {
        String path = folder + "/" + name;
        otherPaths.add(path);
        run.step(
                "another instance registers as {0}",
                () -> Znodes.create(run.bench(), path, "", CreateMode.EPHEMERAL), name);
    }

    /** If the program's znode is sequential, registers a later instance of the same program. */
    void addOtherLikeOwn() throws Exception {
        WatchQueue.drain(observer);
        for (String own : List.copyOf(existingPaths)) {
            if (own.matches(".*\\d{10}")) {
                addOther(name(own).replaceFirst("\\d{10}$", "2000000000"));
            }
        }
    }

    void expectOthersUntouched() throws Exception {
        for (String path : otherPaths) {
            run.expect(observer.exists(path, false) != null, OTHERS_STAY, "{0} is gone", name(path));
        }
    }

    private void onWatchEvent(WatchedEvent event) {
        if (event.getPath() != null && otherPaths.contains(event.getPath())) {
            return;
        }
        if (event.getType() == EventType.NodeDeleted) {
            existingPaths.remove(event.getPath());
        } else if (event.getType() == EventType.NodeCreated && !event.getPath().equals(folder)) {
            existingPaths.add(event.getPath());
            if (existingPaths.size() == 2) {
                duplicates = existingPaths.stream().map(this::name).toList();
            }
        }
    }

    Worker worker() {
        return worker;
    }

    void start() throws Exception {
        worker.start(Call.of("keepRegistered", folder));
    }

    Entry register() throws Exception {
        start();
        run.await(
                Worker.CALL_TIMEOUT,
                () -> !existingPaths.isEmpty() || worker.failure().isPresent(),
                Boolean::booleanValue,
                "there is one znode below the folder",
                "there is none");
        return expectOneEntry();
    }

    private Entry expectOneEntry() throws Exception {
        // Wait until the program is idle, so that the next fault does not hit a request of the registration by chance.
        Idle.await(worker.link());
        List<Znode> znodes = run.inspect(folder).descendants().stream()
                .filter(znode -> !otherPaths.contains(znode.path()))
                .toList();
        expectNoDuplicate();
        if (znodes.isEmpty() && worker.end().isPresent()) {
            worker.awaitReturn();
        }
        run.expect(!znodes.isEmpty(), "there is one znode below the folder", "there is none");
        Znode znode = znodes.get(0);
        run.expect(
                znode.ephemeralOwner() != 0,
                "the znode is ephemeral, so that it goes with its session",
                "{0} is persistent",
                name(znode.path()));
        Optional<Handshake> session = worker.link().handshakes().stream()
                .filter(each -> each.granted() == znode.ephemeralOwner())
                .findFirst();
        run.expect(
                session.isPresent(),
                "the program opens its session with connectString()",
                "{0} belongs to a session that was opened elsewhere",
                name(znode.path()));
        if (!run.hasFailed(SessionsAndExpiry.REGISTERED)) {
            expectLongTimeout(session.orElseThrow());
        }
        return new Entry(znode, session.orElseThrow());
    }

    private void expectLongTimeout(Handshake session) {
        Duration timeout = session.timeout();
        run.expect(
                timeout.compareTo(MIN_TIMEOUT) >= 0,
                "the session has a timeout of at least {0} ms",
                "it has {1} ms",
                MIN_TIMEOUT.toMillis(),
                timeout.toMillis());
    }

    /** Refuses reconnects to the session for a few seconds, but allows new sessions. The entry must survive that. */
    void cut(Entry entry) throws Exception {
        run.charge(SessionsAndExpiry.REGISTERED, () -> expectLongTimeout(entry.session()));
        long session = entry.session().granted();
        int handshakesBeforeCut = worker.link().handshakes().size();
        Duration length = entry.session().timeout().minus(CUT_MARGIN);
        run.step(
                "the connection is cut for {0} ms",
                () -> run.during(
                        new Fault.SessionCutOff(worker.name(), worker.link(), session),
                        () -> run.bench().patience().holds(length, () -> hasChanged(entry))),
                length.toMillis());
        Callable<Optional<Handshake>> reconnect = () -> worker.link().handshakes().stream()
                .skip(handshakesBeforeCut)
                .filter(each -> each.asked() == session)
                .findFirst();
        run.charge(SessionsAndExpiry.SAME_SESSION, () -> {
            run.await(
                    Worker.REACTION_TIMEOUT,
                    reconnect,
                    seen -> seen.isPresent() || !duplicates.isEmpty(),
                    "the same session goes on after a cut",
                    "no client reconnected to the session");
            expectNoDuplicate();
            if (reconnect.call().orElseThrow().isExpiryOf(session)) {
                throw new ClusterException(
                        "The client reconnected only after its session had expired. Is the machine busy?");
            }
            expectUnchanged(entry, REACTION_TIME);
        });
    }

    void expectUnchanged(Entry entry, Duration duration) throws Exception {
        expectNoDuplicateFor(duration, () -> hasChanged(entry));
        List<Znode> znodes = run.inspect(folder).descendants();
        run.expect(
                znodes.stream().anyMatch(znode -> znode.czxid() == entry.znode().czxid()),
                "the session and its znode {0} stay",
                "the program closed the session or deleted the znode",
                name(entry.znode().path()));
    }

    private boolean hasChanged(Entry entry) {
        return !duplicates.isEmpty() || !existingPaths.contains(entry.znode().path());
    }

    void expire(Entry entry) throws Exception {
        run.step(
                "the session expires, and {0} is deleted",
                () -> run.during(worker.expiry(entry.session().granted()), () -> {}),
                name(entry.znode().path()));
        WatchQueue.drain(observer);
    }

    /** Expires the session, and returns the entry that the program must create in its place. */
    Entry renew(Entry entry) throws Exception {
        expire(entry);
        return awaitNewEntry();
    }

    /** Makes the client report Expired while its old znode still exists. The exercise allows a new znode beside the old znode. */
    void renewAfterEarlyExpiry(Entry entry) throws Exception {
        existingPaths.remove(entry.znode().path());
        EarlyExpiry.inflict(run, worker, folder);
        WatchQueue.drain(observer);
        awaitNewEntry();
    }

    private Entry awaitNewEntry() throws Exception {
        run.await(
                REGISTER_WITHIN,
                () -> worker.failure()
                        .map(end -> Message.of("there is none (the call ended: {0})", end.words()))
                        .orElse("there is none"),
                any -> !existingPaths.isEmpty() || worker.hasExited(),
                "a new session has one znode within {1} s",
                "{0}",
                REGISTER_WITHIN.toSeconds());
        expectNoDuplicateFor(REACTION_TIME, () -> false);
        return expectOneEntry();
    }

    /** Expects that the program creates no second znode. It may give up after a lost connection, and then have no znode. */
    void expectAtMostOneEntry() throws Exception {
        run.bench().patience().holds(Worker.CALL_TIMEOUT, () -> !existingPaths.isEmpty() || run.wasDisturbed());
        run.settle();
        if (run.wasDisturbed()) {
            expectNoDuplicateFor(ConnectionErrors.RECONNECT_DELAY.plus(REACTION_TIME), () -> false);
        }
        run.stopDisturbing();
        expectNoDuplicate();
    }

    private void expectNoDuplicateFor(Duration duration, Callable<Boolean> stopWaiting) throws Exception {
        run.bench().patience().staysQuiet(duration, () -> !duplicates.isEmpty() || stopWaiting.call());
        expectNoDuplicate();
    }

    private void expectNoDuplicate() throws Exception {
        WatchQueue.drain(observer);
        if (!duplicates.isEmpty()) {
            // The failure report should show the second create, whose reply may still be in transit.
            run.settle();
            run.charge(
                    SessionsAndExpiry.NEVER_TWO,
                    () -> run.expect(
                            false,
                            "there is at most one znode at any time",
                            "these existed at the same time: {0}",
                            duplicates));
        }
    }

    private String name(String path) {
        return path.substring(folder.length() + 1);
    }
}
