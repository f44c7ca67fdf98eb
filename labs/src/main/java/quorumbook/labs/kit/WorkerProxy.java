package quorumbook.labs.kit;

import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.atomic.AtomicBoolean;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.fault.ClientLinks;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.Handshake;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.io.Unexpected;
import quorumbook.labs.probe.SessionProbe;
import quorumbook.labs.program.Halt;

/** The proxies between one {@link Worker} and the servers, and the faults on them. They open at their first use. */
final class WorkerProxy {
    private final Trial trial;
    private final String name;
    private final Optional<CaseTraffic> traffic;
    private final WatchTracker watches;
    private volatile boolean lostASession;
    // Guarded by this.
    private Optional<ClientLinks> links = Optional.empty();

    WorkerProxy(Trial trial, String name, Optional<CaseTraffic> traffic) {
        this.trial = trial;
        this.name = name;
        this.traffic = traffic;
        this.watches = new WatchTracker(traffic);
    }

    synchronized ClientLinks links() {
        if (links.isEmpty()) {
            links = Optional.of(ClientLinks.to(
                    trial.cluster(), node -> node.kind() == NodeId.Kind.ZK ? Optional.of(watches) : traffic));
        }
        return links.get();
    }

    void beforeReply(RequestKind kind, String path, Trial.Action action) {
        link().meanwhile(kind, path, () -> {
            try {
                action.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                Unexpected.log("A change between two requests failed.", e);
                trial.record(at ->
                        new Event.Unproved(at, Message.of("a change between two requests of {0}", name), e.toString()));
            }
        });
    }

    SortedSet<String> watches() {
        return watches.paths();
    }

    void interleave(RequestKind kind, String path, Trial.Action trigger, Trial.Action change) throws Exception {
        Halt gate = new Halt();
        AtomicBoolean reached = new AtomicBoolean();
        beforeReply(kind, path, () -> {
            reached.set(true);
            gate.standStill();
        });
        try {
            trigger.run();
            trial.bench().patience().quiet(Polling.SILENCE, reached::get);
            change.run();
        } finally {
            gate.goOn();
        }
    }

    void cutOff(Trial.Action action) throws Exception {
        trial.describe("{0} is cut off from ZooKeeper", name);
        trial.during(new Fault.ClientsCut(link()), () -> {
            long refused = link().refusals();
            trial.bench().patience().holds(Worker.REACTION_TIMEOUT, () -> link().refusals() > refused);
            action.run();
        });
        trial.describe("{0} can reach ZooKeeper again", name);
    }

    void expireSessions() throws Exception {
        trial.describe("the session of {0} expires", name);
        watches.clear();
        Set<Long> alive =
                SessionProbe.alive(trial.cluster(), trial.bench().clock()).alive();
        for (long session : link().handshakes().stream()
                .map(Handshake::granted)
                .distinct()
                .filter(alive::contains)
                .toList()) {
            trial.during(expiry(session), () -> {});
        }
    }

    Fault expiry(long session) {
        Handshake handshake = link().handshakes().stream()
                .filter(each -> each.granted() == session)
                .findFirst()
                .orElseThrow(() ->
                        new ClusterException(Message.of("{0} did not open its session through its own proxy.", name)));
        lostASession = true;
        return new Fault.SessionExpired(name, session, handshake.password());
    }

    /** A call that fails on its connection is otherwise inconclusive, since a starved machine can cause that. */
    void expectAFault(Case run, Event.Called failed) {
        run.expect(
                !links().areIntact(),
                "{0}(…) works",
                "it threw {1}, although its connections to connectString() are open",
                failed.method(),
                failed.value());
    }

    private ClientLink link() {
        return links().to(NodeId.zk(1));
    }

    boolean hasLostASession() {
        return lostASession;
    }

    synchronized Optional<ClientLinks> opened() {
        return links;
    }
}
