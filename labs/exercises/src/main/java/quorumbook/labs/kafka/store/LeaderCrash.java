package quorumbook.labs.kafka.store;

import java.time.Duration;
import java.util.List;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.cluster.Proof;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.probe.PartitionProbe;
import quorumbook.labs.probe.ReplicaProbe;

/** Kills the leader of a partition with three replicas while only the leader has the newest records. */
final class LeaderCrash {
    /** Longer than replica.fetch.wait.max.ms. A paused follower would still receive the reply to its last fetch. */
    private static final Duration LAST_FETCH_WAIT = Duration.ofMillis(700);

    private LeaderCrash() {}

    /** Runs the writes with both followers paused, kills and restarts the leader, and waits for a new leader and a full ISR. */
    static void crashAfterWrites(Case run, String topic, Trial.Action writes) throws Exception {
        PartitionProbe partition = new PartitionProbe(run.bench(), topic);
        Event.PartitionSeen before = partition.awaitFullyReplicated();
        NodeId leader = NodeId.kafka(before.leader().orElseThrow());
        List<Fault.Pause> pauses = StoreProject.brokers(run.bench()).stream()
                .map(NodeSpec::id)
                .filter(broker -> !broker.equals(leader))
                .map(Fault.Pause::new)
                .toList();
        Fault crash = new Fault.Crash(leader);
        try {
            run.during(
                    pauses.get(0),
                    () -> run.during(pauses.get(1), () -> {
                        run.faultStep(
                                "both followers of the log are paused",
                                () -> Eventually.pause(LAST_FETCH_WAIT, "their last fetches end"));
                        writes.run();
                        run.faultStep(
                                "the leader {0} is killed, and the followers continue",
                                () -> Replication.inflict(run.bench(), crash), leader);
                    }));
        } finally {
            // Restart the broker at once. The controller accepts it only after its old registration has expired, so it
            // cannot stay the leader.
            List<Proof> started = crash.heal(run.cluster());
            if (!started.isEmpty()) {
                run.record(at -> new Event.Healed(at, crash.words(), started));
            }
        }
        partition.await(
                "get a new leader", now -> !now.leader().equals(before.leader()) && ReplicaProbe.isFullyInSync(now));
    }
}
