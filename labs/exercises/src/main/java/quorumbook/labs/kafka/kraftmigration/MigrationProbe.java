package quorumbook.labs.kafka.kraftmigration;

import static quorumbook.labs.kafka.kraftmigration.KRaftMigration.BROKERS;
import static quorumbook.labs.kafka.kraftmigration.KRaftMigration.CONTROLLER;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Load;
import quorumbook.labs.kit.Message;
import quorumbook.labs.observe.MigrationSight;

/** Reads how far the migration from ZooKeeper to KRaft has progressed, and returns that as events for the checks. */
record MigrationProbe(Bench bench) {
    static final Note<MigrationLog.State> STATE = Note.choice("migration state", MigrationLog.State.class);
    static final Note<List<String>> REGISTERED = Note.words("registered in ZooKeeper mode", " ");
    static final Note<List<String>> IN_ZOOKEEPER_MODE = Note.words("running in ZooKeeper mode", " ");
    static final Note<List<String>> RUNNING = Note.words("nodes running", " ");

    /** A node that cannot reach ZooKeeper or the controller exits by itself within a minute. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(75);

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(15);

    boolean isAtRest() {
        return (!BROKERS.stream().allMatch(this::isRunning) || ReplicaWatch.isInSync(bench))
                && haveNodesFinishedStarting();
    }

    private boolean haveNodesFinishedStarting() {
        MigrationSight observation = new MigrationSight(bench.cluster());
        return BROKERS.stream()
                        .filter(this::isRunning)
                        .allMatch(broker -> observation.isInKRaftMode(broker).isPresent())
                && (!isRunning(CONTROLLER)
                        || (observation.controllerLeads() && !new MigrationLog(bench.cluster()).isChanging()));
    }

    private boolean isRunning(NodeId node) {
        return bench.cluster().condition(node) == Condition.RUNNING;
    }

    /** Waits until the cluster is stable. Throws if the cluster cannot be judged, which makes every check unknown. */
    private void awaitStableCluster() throws InterruptedException {
        if (!Eventually.holds(START_TIMEOUT, this::haveNodesFinishedStarting)) {
            throw notStarted();
        }
        Eventually.holds(CATCH_UP_TIMEOUT, this::isAtRest);
        if (!ReplicaWatch.awaitSample(bench, CATCH_UP_TIMEOUT)) {
            throw new ClusterException(Message.of("the lab has not watched the topic"));
        }
        List<NodeId> nodesActedOn = Evidence.of(bench.history()).actions().nodes();
        bench.cluster().conditions().forEach((node, condition) -> {
            if (condition == Condition.DIED && !nodesActedOn.contains(node)) {
                throw new ClusterException(Message.of("{0} ended although nobody asked it to", node));
            }
        });
    }

    List<Event> inspect() throws InterruptedException {
        awaitStableCluster();
        MigrationSight observation = new MigrationSight(bench.cluster());
        List<String> inZooKeeperMode = BROKERS.stream()
                .filter(broker ->
                        isRunning(broker) && !observation.isInKRaftMode(broker).orElseThrow(MigrationProbe::notStarted))
                .map(NodeId::toString)
                .toList();
        List<String> running = bench.cluster().spec().nodes().stream()
                .map(NodeSpec::id)
                .filter(this::isRunning)
                .map(NodeId::toString)
                .toList();
        MigrationLog log = new MigrationLog(bench.cluster());
        Instant now = bench.clock().instant();
        List<Event> events = new ArrayList<>(Load.of(bench).totals(now));
        events.add(STATE.event(now, log.state()));
        events.add(REGISTERED.event(now, log.zooKeeperBrokers()));
        events.add(IN_ZOOKEEPER_MODE.event(now, inZooKeeperMode));
        events.add(RUNNING.event(now, running));
        try {
            events.addAll(Orders.inspect(bench));
        } catch (ExecutionException | ClusterException unreadable) {
            // The checks that do not need the topic's data can still report what is wrong with the cluster.
        }
        return events;
    }

    private static ClusterException notStarted() {
        return new ClusterException(
                Message.of("A node is still starting, or the controller is still copying the metadata."));
    }
}
