package quorumbook.labs.kafka.racks;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Load;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Precondition;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.kit.Verdicts;
import quorumbook.labs.observe.MetadataLog;
import quorumbook.labs.probe.ReplicaProbe;

/** The learner spreads replicas over racks, raises a replication factor and retires a broker. Then the trial kills a rack. */
public final class Racks extends Exercise {
    /** Rack a has three brokers, so it can hold all replicas of a partition. An ISR of 2 without rack a needs racks b and c. */
    private static final ServerSettings SETTINGS = Replication.SETTINGS
            .with("broker.rack", "a")
            .with(NodeId.kafka(4), "broker.rack", "b")
            .with(NodeId.kafka(5), "broker.rack", "c")
            .with(NodeId.controller(1), "broker.rack", "d")
            .with("auto.create.topics.enable", false)
            .with("offsets.topic.num.partitions", 1);

    private static final String DESCRIBE = "kafka-topics --describe";
    private static final Check DATA_IS_KEPT = safety(
                    "data-is-kept", "the topics keep their records and their minimum ISR", Racks::judgeDataKept)
            .onFailure("A topic was removed, or has lost records.")
            .onFailure(
                    "a write to {0} is acknowledged only when two replicas have it",
                    "A topic's min.insync.replicas is too low.");
    private static final Check THREE_REPLICAS = check(
                    "three-replicas", "every partition has three replicas", Racks::judgeThreeReplicas)
            .onFailure("Some partitions do not have three replicas.");
    private static final Check BROKER_IS_RETIRED = check(
                    "broker-is-retired", "kafka3 has no replicas and is stopped", Racks::judgeBrokerRetired)
            .onFailure("kafka3 has not been stopped.")
            .onFailure("kafka3 is stopped, and all other nodes run", "A node other than kafka3 is out of service.")
            .onFailure("no replica is assigned to kafka3", "kafka3 still has replicas.");

    public Racks() {
        super(named("kafka/racks")
                .on(KRaft.separate(5, 1).with(SETTINGS), Capability.KILL)
                .setUp(Shop::setUp)
                .experiment(
                        OutageScript::run,
                        Precondition.holds(Shop::read, DATA_IS_KEPT, THREE_REPLICAS, BROKER_IS_RETIRED)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(5, "rack-can-fail")
                .shares(3, "broker-is-retired")
                .shares(2, "three-replicas")
                .ifSkipped(
                        "rack-can-fail",
                        PartialCredit.when(
                                        e -> Shop.APPLICATION_TOPICS.stream().allMatch(topic -> isOnAllRacks(e, topic)))
                                .and(e -> pass("each partition that is written to has replicas in the racks b and c")))
                .parts("rack-can-fail", Shop.APPLICATION_TOPICS, Racks::isOnAllRacks)
                .parts(
                        BROKER_IS_RETIRED.id(),
                        Shop.TOPICS,
                        (e, topic) ->
                                isPlaced(e, topic, brokers -> !brokers.contains(Shop.BROKER_TO_RETIRE.number()))));
    }

    /** Whether the topic has min.insync.replicas=2, and each partition has 3 or more replicas, including kafka4 and kafka5 (racks b, c). */
    private static boolean isOnAllRacks(Evidence evidence, String topic) {
        return evidence.get(Shop.MIN_INSYNC_REPLICAS.of(topic)) == 2
                && isPlaced(evidence, topic, brokers -> brokers.size() >= 3 && brokers.containsAll(List.of(4, 5)));
    }

    private static boolean isPlaced(Evidence evidence, String topic, Predicate<List<Integer>> isRight) {
        List<List<Integer>> placements = lastTrialOrSkip(evidence).all(Event.PartitionSeen.class).stream()
                .filter(each -> each.topic().equals(topic))
                .map(Racks::brokers)
                .toList();
        return !placements.isEmpty() && placements.stream().allMatch(isRight);
    }

    @Override
    public boolean isAtRest(Bench bench) throws ExecutionException, InterruptedException {
        return !Shop.isReassignmentRunning(bench) && MetadataLog.isKnownToAll(bench.admin(), Shop.TIMEOUT);
    }

    @Override
    public List<String> measurements(History history) {
        return Load.describe(history);
    }

    @Override
    public List<Check> checks() {
        return List.of(
                DATA_IS_KEPT,
                THREE_REPLICAS,
                BROKER_IS_RETIRED,
                check("rack-can-fail", "writes continue when a rack fails", Racks::judgeAvailability)
                        .onFailure("A write failed while one rack was down."));
    }

    private static Evidence lastTrialOrSkip(Evidence evidence) {
        if (!evidence.lastTrial().get(Shop.DOWN).isEmpty()) {
            throw Verdicts.stopWith(Verdicts.skipped("the other nodes must be running first"));
        }
        return evidence.lastTrial();
    }

    private static Verdict judgeDataKept(Evidence evidence) {
        Evidence trial = lastTrialOrSkip(evidence);
        Failure failure = trial.expected("the same topics, with all acknowledged records")
                .see("kafka-get-offsets --time earliest");
        List<Event.TopicSeen> topics = trial.all(Event.TopicSeen.class);
        require(topics.size() == Shop.TOPICS.size(), "not every topic was seen");
        for (Event.TopicSeen topic : topics) {
            if (!topic.id().equals(evidence.get(Shop.TOPIC_ID.of(topic.topic())))) {
                return failure.see(DESCRIBE)
                        .needsReset()
                        .actual("{0} was deleted, and its records with it", topic.topic());
            }
        }
        if (trial.get(Shop.LOST) > 0) {
            return failure.needsReset().actual("records that are gone: {0}", trial.get(Shop.LOST));
        }
        for (String topic : Shop.APPLICATION_TOPICS) {
            if (trial.get(Shop.MIN_INSYNC_REPLICAS.of(topic)) < 2) {
                return trial.expected("a write to {0} is acknowledged only when two replicas have it", topic)
                        .see(DESCRIBE)
                        .actual(
                                "min.insync.replicas is 1, so one rack may have the only copy of an acknowledged record");
            }
        }
        return pass("no record is gone, and no minimum was lowered");
    }

    private static List<Integer> brokers(Event.PartitionSeen partition) {
        return partition.replicas().stream().map(Event.Replica::broker).toList();
    }

    private static List<String> partitionsOn(Evidence trial, Predicate<List<Integer>> brokers) {
        List<Event.PartitionSeen> partitions = trial.all(Event.PartitionSeen.class);
        require(!partitions.isEmpty(), "not every partition was seen");
        return partitions.stream()
                .filter(each -> brokers.test(brokers(each)))
                .map(each -> Message.of("{0} (replicas {1})", OutageScript.name(each), brokers(each)))
                .toList();
    }

    private static Verdict judgeThreeReplicas(Evidence evidence) {
        List<String> withWrongReplicaCount = partitionsOn(lastTrialOrSkip(evidence), brokers -> brokers.size() != 3);
        return withWrongReplicaCount.isEmpty()
                ? pass("every partition has three replicas")
                : evidence.expected("every partition has three replicas")
                        .see(DESCRIBE)
                        .actual("these do not: {0}", withWrongReplicaCount);
    }

    private static Verdict judgeBrokerRetired(Evidence evidence) {
        Evidence trial = evidence.lastTrial();
        if (!trial.get(Shop.DOWN).isEmpty()) {
            return trial.expected("kafka3 is stopped, and all other nodes run")
                    .see("/cluster")
                    .actual("stopped, paused or isolated: {0}", trial.get(Shop.DOWN));
        }
        List<String> stillOnRetiredBroker =
                partitionsOn(trial, brokers -> brokers.contains(Shop.BROKER_TO_RETIRE.number()));
        if (!stillOnRetiredBroker.isEmpty()) {
            return trial.expected("no replica is assigned to kafka3")
                    .see(DESCRIBE)
                    .actual("it still has a replica of {0}", stillOnRetiredBroker);
        }
        return trial.get(Shop.IS_STOPPED)
                ? pass("kafka3 has no replicas and is stopped")
                : trial.expected("kafka3 is stopped").see("/cluster").actual("it has no replicas, but still runs");
    }

    private static Verdict judgeAvailability(Evidence evidence) {
        Evidence phase = evidence.phase(OutageScript.PHASE);
        List<String> blocked = phase.get(OutageScript.BLOCKED_PARTITIONS);
        if (blocked.isEmpty()) {
            return pass("every partition accepted a write without rack a");
        }
        Event.PartitionSeen first = require(
                phase.all(Event.PartitionSeen.class).stream()
                        .filter(each -> blocked.contains(OutageScript.name(each)))
                        .findFirst(),
                "not every partition was seen");
        return phase.expected("every partition accepts a write with acks=all while rack a (kafka1 and kafka2) is down")
                .see(DESCRIBE)
                .at(first)
                .actual(
                        "NotEnoughReplicasException from {0}. {1} has the replicas [{2}], so its ISR shrank to [{3}], and min.insync.replicas is {4}",
                        blocked,
                        OutageScript.name(first),
                        brokers(first),
                        ReplicaProbe.inSync(first),
                        evidence.lastTrial().get(Shop.MIN_INSYNC_REPLICAS.of(first.topic())));
    }
}
