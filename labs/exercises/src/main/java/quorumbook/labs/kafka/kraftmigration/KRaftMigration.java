package quorumbook.labs.kafka.kraftmigration;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.skipped;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.EditableSettings;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.KafkaOnZooKeeper;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.kafka.kraftmigration.MigrationLog.State;
import quorumbook.labs.kafka.kraftmigration.ReplicaWatch.Status;
import quorumbook.labs.kit.Actions;
import quorumbook.labs.kit.AnswerType;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Failure;
import quorumbook.labs.kit.Load;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Question;
import quorumbook.labs.observe.Members;
import quorumbook.labs.observe.Observation;

/** The learner migrates two brokers from ZooKeeper to KRaft (KIP-866), while a producer writes. */
public final class KRaftMigration extends Exercise {
    static final NodeId CONTROLLER = KafkaOnZooKeeper.KRAFT_CONTROLLER.id();
    static final List<NodeId> BROKERS = List.of(NodeId.kafka(1), NodeId.kafka(2));

    private static final List<String> KAFKA_NODES = List.of("kafka1", "kafka2", "controller1");
    private static final Question<Long> LAST_REVERSIBLE = new Question<>(
            "last-reversible",
            "Which is the last step after which you can still go back to ZooKeeper? Give its number.",
            AnswerType.number());

    public KRaftMigration() {
        super(named("kafka/kraft-migration")
                .on(new KafkaOnZooKeeper(BROKERS.size(), Ensemble.standalone()).withKRaftController())
                .given(draw -> draw.word("orders", "orders-"))
                .setUp(Orders::setUp)
                .setUp(ReplicaWatch::start)
                .asks(LAST_REVERSIBLE)
                .inspect(bench -> new MigrationProbe(bench).inspect()));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(7, "migration-is-complete")
                .shares(5, "metadata-was-copied")
                .shares(3, "rollback-limit-was-found")
                .harmless(5, "topic-stayed-online")
                .onlyWith("topic-stayed-online", "metadata-was-copied")
                .part(
                        "metadata-was-copied",
                        e -> e.get(MigrationProbe.STATE) == State.PRE_MIGRATION
                                && !e.get(MigrationProbe.REGISTERED).isEmpty())
                .parts(
                        "migration-is-complete",
                        BROKERS,
                        (e, broker) -> judgeMetadataCopied(e) instanceof Verdict.Pass
                                && !e.get(MigrationProbe.IN_ZOOKEEPER_MODE).contains(broker.toString())));
    }

    @Override
    public EditableSettings editableSettings() {
        return EditableSettings.KRAFT_MIGRATION;
    }

    /** Also requires in-sync replicas, because the task relies on {@code /await} to report a replica that has not caught up. */
    @Override
    public boolean hasSettled(Bench bench, Members members, Observation observation) {
        boolean bothRun = observation.servers().stream()
                .filter(server -> BROKERS.contains(server.node()))
                .allMatch(server -> server.condition() == Condition.RUNNING);
        return super.hasSettled(bench, members, observation) && (!bothRun || ReplicaWatch.wasInSync(bench));
    }

    @Override
    public boolean isAtRest(Bench bench) {
        return new MigrationProbe(bench).isAtRest();
    }

    @Override
    public boolean canBeAnsweredAgain(String question) {
        return true;
    }

    @Override
    public List<String> measurements(History history) {
        return Load.describe(history);
    }

    @Override
    public Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        return actionsCausingOutage(Evidence.of(history))
                .map(any -> "The topic was offline, because both brokers were out of service at once.");
    }

    @Override
    public List<Check> checks() {
        Check metadataCopiedCheck = check(
                        "metadata-was-copied",
                        "the controller has copied the metadata from ZooKeeper",
                        KRaftMigration::judgeMetadataCopied)
                .onFailure("The controller has not copied the metadata from ZooKeeper.");
        return List.of(
                metadataCopiedCheck,
                check(
                                "migration-is-complete",
                                "the cluster runs in KRaft mode, without ZooKeeper",
                                KRaftMigration::judgeMigrationComplete)
                        .onFailure("The migration to KRaft is not complete.")
                        .onFailure(
                                "every broker is in KRaft mode before the migration is finalized",
                                "You finalized the migration too early.")
                        .onFailure("both brokers and the controller run", "A broker or the controller is not running.")
                        .after(metadataCopiedCheck),
                check(
                        "rollback-limit-was-found",
                        "you found the last step that can be undone",
                        KRaftMigration::judgeRollbackLimit),
                safety(
                                "nothing-was-lost",
                                "the topic, its setting, the offset and all records are there",
                                KRaftMigration::judgeNothingLost)
                        .onFailure(
                                "The topic, its setting, its offset or its records are not as before the migration."),
                safety(
                                "topic-stayed-online",
                                "one broker served the topic while the other was down",
                                KRaftMigration::judgeTopicStayedOnline)
                        .onFailure("The topic was offline during the migration."));
    }

    private static Verdict judgeMetadataCopied(Evidence evidence) {
        Failure failure =
                evidence.expected("controller1 has copied the metadata").see("/logs controller1");
        return switch (evidence.get(MigrationProbe.STATE)) {
            case EMPTY -> failure.actual("its metadata log is empty: it has not run yet, or it could not start");
            case NONE ->
                failure.needsReset()
                        .actual(
                                "it first started without the migration enabled, and so began a new cluster without topics");
            case PRE_MIGRATION ->
                failure.actual(
                        "it waits until every broker has registered with it in ZooKeeper mode, and {0} of 2 did so",
                        evidence.get(MigrationProbe.REGISTERED).size());
            case MIGRATION, POST_MIGRATION -> pass("the metadata log has the copy");
        };
    }

    private static Verdict judgeMigrationComplete(Evidence evidence) {
        boolean finalized = evidence.get(MigrationProbe.STATE) == State.POST_MIGRATION;
        List<String> registeredInZooKeeperMode = evidence.get(MigrationProbe.REGISTERED);
        if (finalized && !registeredInZooKeeperMode.isEmpty()) {
            return evidence.expected("every broker is in KRaft mode before the migration is finalized")
                    .see("/timeline")
                    .needsReset()
                    .actual(
                            "you finalized it with {0} in ZooKeeper mode, and the controller sends such a broker no more updates",
                            registeredInZooKeeperMode);
        }
        List<String> runningInZooKeeperMode = evidence.get(MigrationProbe.IN_ZOOKEEPER_MODE);
        if (!runningInZooKeeperMode.isEmpty()) {
            return evidence.expected("both brokers run in KRaft mode")
                    .see("/config {0}", runningInZooKeeperMode.get(0))
                    .actual(
                            "still in ZooKeeper mode: {0}. A broker reads its settings when it starts",
                            runningInZooKeeperMode);
        }
        List<String> running = evidence.get(MigrationProbe.RUNNING);
        List<String> down = new ArrayList<>(KAFKA_NODES);
        down.removeAll(running);
        if (!down.isEmpty()) {
            return evidence.expected("both brokers and the controller run")
                    .see("/logs {0}", down.get(0))
                    .actual("not running: {0}", down);
        }
        if (!finalized) {
            return evidence.expected("the migration is finalized")
                    .see("/config controller1")
                    .actual("controller1 was last started with the migration enabled, so it still needs ZooKeeper");
        }
        return running.contains("zk1")
                ? evidence.expected("zk1 is stopped").see("/cluster").actual("it still runs")
                : pass("the migration is finalized, and zk1 does not run");
    }

    private static Verdict judgeRollbackLimit(Evidence evidence) {
        return LAST_REVERSIBLE
                .answer(evidence)
                .compare(
                        3L,
                        "you can go back exactly as long as the controller writes each change to ZooKeeper too, whichever mode the brokers are in");
    }

    private static Verdict judgeNothingLost(Evidence evidence) {
        // Skip this check if an unfinished migration has made the topic unreadable. With any other cause, the verdict
        // below is unknown.
        if (!evidence.has(Orders.TOPIC_EXISTS)
                && judgeMigrationComplete(evidence).outcome() == Verdict.Outcome.FAIL) {
            return skipped("the topic cannot be read now");
        }
        String topic = evidence.given("orders");
        if (!evidence.get(Orders.TOPIC_EXISTS)) {
            return evidence.expected("the original topic {0}", topic)
                    .see("kafka-topics --describe")
                    .needsReset()
                    .actual("the brokers know no topic with its id, so its setting and its records are gone");
        }
        List<Long> expected = List.of(Orders.RETENTION_MILLIS, Orders.OFFSET, 0L);
        List<Long> actual =
                List.of(evidence.get(Orders.RETENTION), evidence.get(Orders.COMMITTED), evidence.get(Orders.MISSING));
        String state = "retention.ms is {0}, the offset of billing is {1}, and {2} acknowledged records are missing";
        return actual.equals(expected)
                ? pass(state, actual.toArray())
                : evidence.expected(state, expected.toArray())
                        .see("kafka-topics --describe --topic {0}", topic)
                        .actual(state, actual.toArray());
    }

    private static Verdict judgeTopicStayedOnline(Evidence evidence) {
        require(evidence.has(ReplicaWatch.STATUS), "the lab has not watched the topic");
        return actionsCausingOutage(evidence)
                .map(actions -> evidence.expected("a broker goes down only while the other is in sync")
                        .see("/timeline")
                        .at(actions.last().orElseThrow())
                        .needsReset()
                        .actual("the topic was offline after this: {0}", actions.descriptions()))
                .orElseGet(() -> pass("no restart took the topic offline"));
    }

    /**
     * Returns the learner's actions that took the topic offline, if any. An overloaded machine can cause an outage too, so an outage counts
     * only if the learner has taken both brokers down since the replicas were last in sync.
     */
    private static Optional<Actions> actionsCausingOutage(Evidence evidence) {
        List<Event.Done> takenDown = new ArrayList<>();
        boolean offline = false;
        for (Event event : evidence.history().events()) {
            if (event instanceof Event.Done done && Actions.verb(done).takesDown()) {
                takenDown.add(done);
            } else if (ReplicaWatch.STATUS.matches(event)) {
                Status status = ReplicaWatch.STATUS.read((Event.Noted) event);
                offline |= status == Status.OFFLINE;
                if (status == Status.IN_SYNC) {
                    offline = false;
                    takenDown.clear();
                }
            }
            if (offline && new Actions(takenDown).nodes().containsAll(BROKERS)) {
                return Optional.of(new Actions(takenDown));
            }
        }
        return Optional.empty();
    }
}
