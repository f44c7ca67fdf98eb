package quorumbook.labs.kafka.controllerelection;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Znode;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Znodes;
import quorumbook.labs.observe.FourLetterWords;
import quorumbook.labs.observe.Watches;
import quorumbook.labs.workload.TreeWalk;
import quorumbook.labs.workload.WatchQueue;

/** Reads and watches the znodes of Kafka's controller. Each observation is recorded as an event for a single znode. */
final class ControllerZnodes {
    static final String CONTROLLER = "/controller";
    static final String EPOCH = "/controller_epoch";
    static final String BROKERS = "/brokers/ids";
    private static final Note<Boolean> SETTLED = Note.flag("brokers-settled");

    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(15);
    /** The timeout during setup. It is long, because brokers that have just started are slow on a busy machine. */
    private static final Duration SETUP_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);
    /** The longest time for which the other brokers are paused in an election. It is much shorter than their session timeout. */
    private static final Duration MAX_PAUSE = Duration.ofMillis(500);

    private static final int MAX_DELETIONS = 50;
    private static final int NO_CONTROLLER = -1;

    private final Bench bench;

    ControllerZnodes(Bench bench) {
        this.bench = bench;
    }

    static String registration(int broker) {
        return BROKERS + "/" + broker;
    }

    static String topic(String topic) {
        return "/brokers/topics/" + topic;
    }

    static String state(String topic, int partition) {
        return topic(topic) + "/partitions/" + partition + "/state";
    }

    private List<String> paths() {
        List<String> paths = new ArrayList<>(List.of(CONTROLLER, EPOCH));
        IntStream.rangeClosed(1, ControllerElection.BROKERS)
                .mapToObj(ControllerZnodes::registration)
                .forEach(paths::add);
        IntStream.range(0, ControllerElection.BROKERS)
                .mapToObj(partition -> state(bench.given().value("topic"), partition))
                .forEach(paths::add);
        return paths;
    }

    /**
     * Forces elections until this broker wins. The winner is random, so this takes about three elections. Every broker must watch the znode
     * before it is deleted: a notified broker sets its watch again only when it handles the event, and if the znode is already gone for all
     * brokers by then, none of them ever tries to become the controller again.
     */
    void makeController(int broker) throws KeeperException, InterruptedException {
        makeController(broker, List.of());
    }

    /**
     * Like {@link #makeController(int)}, but briefly pauses the other brokers if the runtime can. Use it only on servers that no learner
     * observes. Without the pause, a broker that has just started keeps losing against brokers whose JVMs are warmed up.
     */
    void makeControllerByPausingOthers(int broker) throws KeeperException, InterruptedException {
        List<NodeId> otherBrokers = IntStream.rangeClosed(1, ControllerElection.BROKERS)
                .filter(other -> other != broker)
                .mapToObj(NodeId::kafka)
                .toList();
        makeController(broker, bench.cluster().capabilities().contains(Capability.PAUSE) ? otherBrokers : List.of());
    }

    private void makeController(int broker, List<NodeId> toPause) throws KeeperException, InterruptedException {
        for (int deletions = 0; deletions < MAX_DELETIONS; deletions++) {
            int controller = awaitController();
            if (controller == broker) {
                return;
            }
            electWithout(toPause);
        }
        throw new ClusterException(
                Message.of("The lab could not make kafka{0} the controller. /reset tries it again.", broker));
    }

    private void electWithout(List<NodeId> toPause) throws KeeperException, InterruptedException {
        Cluster cluster = bench.cluster();
        List<NodeId> paused = new ArrayList<>();
        try {
            toPause.forEach(other -> paused.add(cluster.pause(other).node()));
            bench.zooKeeper().delete(CONTROLLER, -1);
            // If the wanted broker has not won within this time, it competes with the resumed brokers, and the caller
            // may retry.
            boolean unused = Eventually.holds(MAX_PAUSE, () -> read(CONTROLLER).isPresent());
        } finally {
            paused.forEach(cluster::resume);
        }
    }

    /** Returns the controller's id, once the brokers report the owner of the znode as the controller and all of them watch the znode. */
    private int awaitController() throws InterruptedException {
        Eventually.Sight<Integer> result = Eventually.look(
                SETUP_TIMEOUT,
                () -> {
                    int reported =
                            bench.admin().describeCluster().controller().get().id();
                    Optional<Znode> controller = read(CONTROLLER);
                    return controller.isPresent() && isOwnedBy(controller.get(), reported) && isWatchedByAll()
                            ? reported
                            : NO_CONTROLLER;
                },
                reported -> reported != NO_CONTROLLER);
        if (!result.satisfied()) {
            throw new ClusterException(Message.of(
                    "The brokers have not agreed on a controller within {0} s. /reset starts with fresh servers.",
                    SETUP_TIMEOUT.toSeconds()));
        }
        return result.value();
    }

    /** Whether there is a controller, and every running broker watches its znode and so would take part in the next election. */
    boolean isReadyForAnElection() throws KeeperException, InterruptedException {
        return read(CONTROLLER).isPresent() && isWatchedByAll();
    }

    private boolean isWatchedByAll() throws KeeperException, InterruptedException {
        Set<Long> watchers = FourLetterWords.ask("wchp", bench.cluster(), REPLY_TIMEOUT).values().stream()
                .flatMap(answer -> Watches.of(answer).sessions().getOrDefault(CONTROLLER, List.of()).stream())
                .collect(Collectors.toSet());
        for (int broker = 1; broker <= ControllerElection.BROKERS; broker++) {
            boolean runs = bench.cluster().condition(NodeId.kafka(broker)) == Condition.RUNNING;
            if (runs
                    && read(registration(broker))
                            .filter(registered -> watchers.contains(registered.ephemeralOwner()))
                            .isEmpty()) {
                return false;
            }
        }
        return true;
    }

    private boolean isOwnedBy(Znode controller, int broker) throws KeeperException, InterruptedException {
        return read(registration(broker))
                .filter(registered -> registered.ephemeralOwner() == controller.ephemeralOwner())
                .isPresent();
    }

    /** Waits until each partition is led by the first of its replicas and all of them are in sync. */
    void awaitLeaders() throws InterruptedException {
        String topic = bench.given().value("topic");
        for (int partition = 0; partition < ControllerElection.BROKERS; partition++) {
            List<Integer> replicas = ControllerElection.replicas(partition);
            String path = state(topic, partition);
            boolean hasLeader = Eventually.holds(
                    SETUP_TIMEOUT,
                    () -> read(path)
                            .flatMap(PartitionState::parse)
                            .filter(state -> state.isLedBy(replicas.get(0))
                                    && state.isr().size() == replicas.size())
                            .isPresent());
            if (!hasLeader) {
                throw new ClusterException(Message.of(
                        "The brokers did not bring up topic {0} within {1} s. /reset starts with fresh servers.",
                        topic, SETUP_TIMEOUT.toSeconds()));
            }
        }
    }

    /** Starts recording every change of the znodes, together with their new state. */
    void watch() throws KeeperException, InterruptedException {
        ZooKeeper client = bench.zooKeeper();
        client.addWatch(CONTROLLER, event -> changed(client, event), AddWatchMode.PERSISTENT);
        client.addWatch(EPOCH, event -> changed(client, event), AddWatchMode.PERSISTENT);
        client.addWatch(BROKERS, event -> changed(client, event), AddWatchMode.PERSISTENT_RECURSIVE);
        client.addWatch(
                topic(bench.given().value("topic")),
                event -> changed(client, event),
                AddWatchMode.PERSISTENT_RECURSIVE);
        for (Event seen : observe()) {
            bench.note(seen);
        }
    }

    /** Records a change, and rereads znodes. It runs on the event thread, so it reads asynchronously; replies arrive in order. */
    private void changed(ZooKeeper client, WatchedEvent event) {
        if (event.getPath() == null) {
            return;
        }
        Znodes.recordChange(bench, event);
        List<String> pathsToRead = event.getPath().equals(CONTROLLER) ? paths() : List.of(event.getPath());
        pathsToRead.forEach(path -> client.getData(path, false, this::recordObservation, path));
    }

    private void recordObservation(int code, String path, Object context, byte @Nullable [] data, @Nullable Stat stat) {
        if (code == KeeperException.Code.NONODE.intValue()) {
            bench.journal().note(at -> new Event.TreeSeen(at, path, List.of()));
        } else if (code == KeeperException.Code.OK.intValue() && stat != null) {
            Znode znode = TreeWalk.znode(path, data, stat);
            bench.journal().note(at -> new Event.TreeSeen(at, path, List.of(znode)));
        }
        // Any other code means that the connection is lost. The next observation reads the znode again.
    }

    /**
     * Waits until exactly the running brokers are registered, each partition has a live leader, and {@code /controller} exists. Returns the
     * observed znodes, and an event that says whether this state was reached before the timeout.
     */
    List<Event> observeWhenSettled() throws KeeperException, InterruptedException {
        Eventually.Sight<List<Event>> result = Eventually.look(SETTLE_TIMEOUT, this::observe, this::isSettled);
        List<Event> seen = new ArrayList<>(result.satisfied() ? result.value() : observe());
        seen.add(SETTLED.event(bench.clock().instant(), result.satisfied()));
        // Wait until the watchers have recorded all changes that precede this observation.
        WatchQueue.drain(bench.zooKeeper());
        return seen;
    }

    private boolean isSettled(List<Event> seen) {
        ZnodeObservations observations = ZnodeObservations.of(seen);
        List<Integer> registered = IntStream.rangeClosed(1, ControllerElection.BROKERS)
                .filter(broker -> observations.last(registration(broker)).isPresent())
                .boxed()
                .toList();
        boolean registrationsMatch = IntStream.rangeClosed(1, ControllerElection.BROKERS)
                .allMatch(broker -> registered.contains(broker)
                        == (bench.cluster().condition(NodeId.kafka(broker)) == Condition.RUNNING));
        boolean hasLeader = IntStream.range(0, ControllerElection.BROKERS)
                .allMatch(partition -> observations
                        .last(state(bench.given().value("topic"), partition))
                        .flatMap(PartitionState::parse)
                        .filter(state -> registered.contains(state.leader()))
                        .isPresent());
        // The owner of /controller is not checked: no election happens while it exists, and it is deleted with its
        // broker's registration.
        return registrationsMatch && hasLeader && observations.last(CONTROLLER).isPresent();
    }

    private List<Event> observe() throws KeeperException, InterruptedException {
        // A follower may lag behind what the learner has seen, and sync makes it catch up with the leader.
        bench.zooKeeper().sync(CONTROLLER);
        List<Event> seen = new ArrayList<>();
        for (String path : paths()) {
            Optional<Znode> found = read(path);
            seen.add(new Event.TreeSeen(
                    bench.clock().instant(), path, found.stream().toList()));
        }
        return seen;
    }

    private Optional<Znode> read(String path) throws KeeperException, InterruptedException {
        return TreeWalk.read(bench.zooKeeper(), path);
    }
}
