package quorumbook.labs.kafka.maintenance;

import static quorumbook.labs.kit.Verdicts.pass;
import static quorumbook.labs.kit.Verdicts.require;
import static quorumbook.labs.kit.Verdicts.skipped;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import quorumbook.labs.Bench;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Application;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.LastStep;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.observe.Members;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.probe.ReplicaProbe;

/** The learner repairs a topic, restarts three brokers and replaces a disk, while an application writes. */
public final class Maintenance extends Exercise {
    /**
     * Restores Kafka's default session timeout, so that no broker is fenced only because the machine is busy. Disables automatic topic
     * creation, so that the application does not recreate a deleted topic.
     */
    private static final ServerSettings SETTINGS =
            Replication.SETTINGS.with("broker.session.timeout.ms", 9_000).with("auto.create.topics.enable", false);

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(45);
    private static final Note<List<String>> NODES_DOWN = Note.words("not running", " ");
    private static final Note<List<String>> WITHOUT_PREFERRED_LEADER =
            Note.words("not led by the preferred leader", " ");

    private static final String PREPARED = "topics-were-prepared";
    private static final String RESTARTED = "brokers-were-restarted";
    private static final String WAITED = "others-were-in-sync";
    private static final String ELECTED = "preferred-leaders-lead";

    public Maintenance() {
        super(named("kafka/maintenance")
                .on(KRaft.separate(3, 1).with(SETTINGS))
                .given(draw -> draw.word("orders", "orders-")
                        .word("payments", "payments-")
                        .word("refunds", "refunds-"))
                .setUp(Maintenance::setUp)
                .inspect(Maintenance::inspect));
    }

    private static void setUp(Bench bench) throws ExecutionException, InterruptedException {
        Shop.createTopics(bench);
        new ReplicaProbe(bench)
                .await(Shop.topics(bench.given()), CATCH_UP_TIMEOUT, "get its leaders", ReplicaProbe::isFullyInSync);
        Application.launch(bench, new Shop(bench));
        new IsrProbe(bench).observe();
    }

    @Override
    public boolean hasSettled(Bench bench, Members members, Observation observed) {
        IsrProbe probe = new IsrProbe(bench);
        return super.hasSettled(bench, members, observed)
                && (!probe.areAllBrokersRunning() || probe.sample() == IsrProbe.Status.IN_SYNC);
    }

    @Override
    public boolean observeRest(Bench bench) throws InterruptedException {
        return new IsrProbe(bench).observe();
    }

    private static List<Event> inspect(Bench bench) throws ExecutionException, InterruptedException, IOException {
        IsrProbe probe = new IsrProbe(bench);
        List<String> down = Replication.nodesDown(bench);
        List<Event> observed =
                new ArrayList<>(List.of(NODES_DOWN.event(bench.clock().instant(), down)));
        if (down.isEmpty() && Eventually.holds(CATCH_UP_TIMEOUT, probe::observe)) {
            observed.addAll(Shop.countRecords(bench));
            List<String> withoutPreferredLeader = probe.partitionsKnownTo(NodeId.kafka(1)).stream()
                    .filter(each ->
                            !each.leader().equals(OptionalInt.of(each.replicas().get(0))))
                    .map(each -> each.id().toString())
                    .toList();
            observed.add(WITHOUT_PREFERRED_LEADER.event(bench.clock().instant(), withoutPreferredLeader));
        }
        bench.cluster().conditions().forEach((node, condition) -> {
            if (condition == Condition.DIED) {
                throw new ClusterException(Message.of("{0} ended although nobody asked it to", node));
            }
        });
        return observed;
    }

    @Override
    public List<Check> checks() {
        Judge undisrupted = ProcedureChecks::nothingWasDisrupted;
        Judge otherDisksKept = ProcedureChecks::otherDisksWereKept;
        return List.of(
                check(PREPARED, "every topic could spare a broker", ProcedureChecks::topicsWerePrepared)
                        .onFailure("A topic was not ready to accept writes with one broker down.")
                        .onFailure(ProcedureChecks.SAFE_MINIMUM, "You weakened a topic's guarantee."),
                check(
                                RESTARTED,
                                "each broker was restarted with a controlled shutdown",
                                undisrupted.and(ProcedureChecks::brokersWereRestarted))
                        .onFailure("A broker was not shut down cleanly and started again.")
                        .onFailure(ProcedureChecks.LEFT_RUNNING, "You interrupted the application or the controller."),
                check(
                                "disk-was-replaced",
                                "the disk of kafka2 was replaced",
                                otherDisksKept.and(ProcedureChecks::diskWasReplaced))
                        .onFailure("kafka2 still has its failing disk.")
                        .onFailure(ProcedureChecks.ONE_DISK, "You wiped a healthy disk."),
                check(WAITED, "a broker stopped only while the others were in sync", ProcedureChecks::othersWereInSync)
                        .onFailure("You stopped a broker before the previous one was back in sync.")
                        .after(RESTARTED),
                check(ELECTED, "the preferred leaders lead again", ifInspected(Maintenance::preferredLeadersLead))
                        .onFailure("Some partitions are not led by their preferred leaders.")
                        .after(RESTARTED),
                safety("records-survive", "no acknowledged record was lost", ifInspected(Maintenance::recordsSurvive))
                        .onFailure("Acknowledged records were lost."));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        // WAITED and ELECTED would pass for a learner who has done nothing, so if skipped they count only after two
        // brokers were stopped.
        Judge stoppedSeveral = evidence ->
                Set.copyOf(ProcedureChecks.shutdowns(evidence).nodes()).size() > 1 ? pass("") : skipped("");
        return Optional.of(new PartialCredit()
                .shares(3, PREPARED, WAITED)
                .shares(2, RESTARTED)
                .ifSkipped(WAITED, stoppedSeveral.and(ProcedureChecks::othersWereInSync))
                .ifSkipped(ELECTED, stoppedSeveral.and(ifInspected(Maintenance::preferredLeadersLead)))
                .lastStep(LastStep::startBrokers)
                .parts(RESTARTED, IsrProbe.BROKERS, ProcedureChecks::wasRestartedCleanly));
    }

    @Override
    public Optional<String> reasonToReset(History history, Optional<Observation> settled) {
        Evidence evidence = Evidence.of(history);
        if (fails(ProcedureChecks::nothingWasDisrupted, evidence)) {
            return Optional.of("The task allows only controlled shutdowns, and only of the three brokers.");
        }
        if (fails(ProcedureChecks::otherDisksWereKept, evidence)) {
            return Optional.of("You wiped a healthy disk.");
        }
        if (fails(ProcedureChecks::othersWereInSync, evidence)) {
            return Optional.of("You stopped a broker before the previous one was back in sync.");
        }
        boolean hasStoppedABroker = ProcedureChecks.shutdowns(evidence).first().isPresent();
        return hasStoppedABroker && fails(ProcedureChecks::topicsWerePrepared, evidence)
                ? Optional.of("A topic could not safely spare a broker during the maintenance.")
                : Optional.empty();
    }

    private static boolean fails(Judge judge, Evidence evidence) {
        return judge.verdict(evidence).outcome() == Verdict.Outcome.FAIL;
    }

    /** Skips the judge if a mistake that another check reports has prevented the inspection from reading the topics. */
    private static Judge ifInspected(Judge judge) {
        return evidence -> {
            if (evidence.has(WITHOUT_PREFERRED_LEADER)) {
                return judge.judge(evidence);
            }
            boolean isExplained =
                    !evidence.get(NODES_DOWN).isEmpty() || fails(ProcedureChecks::othersWereInSync, evidence);
            require(isExplained, "some replicas are still not in sync");
            return skipped("all servers must be running and in sync first");
        };
    }

    private static Verdict preferredLeadersLead(Evidence evidence) {
        String claim = "each partition is led by the first of its replicas";
        return evidence.get(WITHOUT_PREFERRED_LEADER).isEmpty()
                ? pass(claim)
                : evidence.expected(claim)
                        .see("kafka-topics --describe")
                        .actual("another broker leads {0}", evidence.get(WITHOUT_PREFERRED_LEADER));
    }

    private static Verdict recordsSurvive(Evidence evidence) {
        String claim = "the topics have all {0} acknowledged records";
        long acknowledged = evidence.get(Shop.ACKNOWLEDGED);
        return evidence.get(Shop.MISSING) == 0
                ? pass(claim, acknowledged)
                : evidence.expected(claim, acknowledged)
                        .see("/logs app")
                        .needsReset()
                        .actual("they lack {0} of them", evidence.get(Shop.MISSING));
    }
}
