package quorumbook.labs.kafka.acks;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import quorumbook.labs.Bench;
import quorumbook.labs.Patience;
import quorumbook.labs.Verdict;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Proof;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Topics;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.observe.MetadataLog;
import quorumbook.labs.probe.ReplicaProbe;
import quorumbook.labs.probe.TopicProbe;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.labs.program.Program;

/** Runs the learner's program without faults. Then it kills the leader in several rounds, and stops if a reported record is lost. */
final class AcksScript {
    static final int RECORDS_WITHOUT_FAULTS = 1000;

    static final Note<String> MIN_IN_SYNC_REPLICAS = Note.text("min.insync.replicas");
    static final Note<Long> REPORTED_WITHOUT_FAULTS = Note.number("acknowledged in peace");
    static final Note<String> END_WITHOUT_FAULTS = Note.text("end in peace");

    private static final List<Integer> BROKERS = List.of(1, 2, 3);
    private static final Duration TIMEOUT = Duration.ofSeconds(40);
    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration CONFIG_PROPAGATION_TIMEOUT = Duration.ofSeconds(2);
    private static final int RECORDS_PER_ROUND = 300;

    /** Twice the producers' delivery timeout: with a small buffer, some records are only queued after earlier records have expired. */
    private static final Duration FOLLOWER_PAUSE = Sender.DELIVERY_TIMEOUT.multipliedBy(2);

    /** How long the program may take to finish after the leader was killed. If it takes longer, the round does not count. */
    private static final Duration LAST_REPORTS_TIMEOUT = Duration.ofSeconds(30);

    private final Trial trial;
    private final Bench bench;
    private final ReplicaProbe replicas;
    private final String topic;

    AcksScript(Trial trial) {
        this.trial = trial;
        this.bench = trial.bench();
        this.replicas = new ReplicaProbe(bench);
        this.topic = trial.given("topic");
    }

    void run() throws Exception {
        repairBrokers();
        Event.TopicSeen seen = TopicProbe.current(bench, topic);
        bench.note(seen);
        if (!seen.partitions().isEmpty()) {
            Eventually.look(CONFIG_PROPAGATION_TIMEOUT, () -> TopicProbe.minimum(bench.admin(), topic), "2"::equals)
                    .last()
                    .ifPresent(minimum -> trial.note(MIN_IN_SYNC_REPLICAS, minimum));
        }
        trial.continueIf(trial.holds(Acks.TOPIC));
        runProgram(seen);
        if (trial.holds(Acks.NONE_LOST)) {
            trial.search(Acks.ACKNOWLEDGED.holdsForOrdinaryData("the data is varied", OrdinaryStems::run));
        }
    }

    /** Restores the brokers, because the learner may have left the lesson's experiment unfinished, or finished it a moment ago. */
    private void repairBrokers() throws InterruptedException {
        if (!replicas.brokersDown().isEmpty()) {
            bench.phase(Message.of("bringing back {0}", replicas.brokersDown()));
            Ensembles.repair(trial.cluster());
        }
        if (!MetadataLog.isKnownTo(BROKERS, bench.admin(), RESTART_TIMEOUT)) {
            throw new ClusterException("The brokers are not ready yet. /cluster shows their state.");
        }
    }

    /** For partial credit: judges the program on a new topic that meets the task's requirements, instead of the learner's topic. */
    void runOnANewTopic() throws Exception {
        if (!TopicProbe.current(bench, topic).partitions().isEmpty()) {
            bench.admin().deleteTopics(List.of(topic)).all().get();
        }
        Topics.createOn(bench, topic, Map.of(0, BROKERS), Map.of("min.insync.replicas", "2"));
        MetadataLog.isKnownToAll(bench.admin(), TIMEOUT);
        runProgram(TopicProbe.current(bench, topic));
    }

    private void runProgram(Event.TopicSeen seen) throws Exception {
        awaitInSync(List.of(topic));
        Map<TopicPartition, Long> startOffsets = TopicProbe.ends(bench.admin(), seen);
        trial.continueIf(sendsWithoutFaults());
        int effectiveRounds = 0;
        for (int number = 1;
                effectiveRounds < Round.EFFECTIVE_ROUNDS_NEEDED
                        && number - effectiveRounds <= Round.MAX_INEFFECTIVE + 1;
                number++) {
            trial.phase(Message.of("round {0}, the leader dies", number));
            bench.phase(Message.of("round {0} begins", number));
            trial.note(Round.NUMBER, (long) number);
            killLeader(number, effectiveRounds == 0);
            // Drop the records' keys, which no check needs, to keep the history small.
            List<Event.LogEntry> entries = TopicProbe.logFrom(
                            startOffsets, trial.cluster().bootstrapServers(), TopicProbe.ends(bench.admin(), seen))
                    .stream()
                    .map(entry ->
                            new Event.LogEntry(entry.partition(), entry.offset(), Optional.empty(), entry.value()))
                    .toList();
            trial.record(at -> new Event.LogSeen(at, topic, entries));
            Round round = Round.all(Evidence.of(bench.history()).lastTrial()).get(number - 1);
            if (!(round.verdict() instanceof Verdict.Pass)) {
                return;
            }
            effectiveRounds += round.wasEffective() ? 1 : 0;
        }
    }

    /** A program that ends with records unreported is run again, because a 3-second machine freeze makes correct programs lose some. */
    private boolean sendsWithoutFaults() throws NotRunnableException, InterruptedException {
        trial.phase("your program sends without faults");
        for (String valueTag : List.of("a", "d")) {
            Sender sender = new Sender(trial, "sender 1", trial.number() + valueTag + "-", RECORDS_WITHOUT_FAULTS);
            Patience patience = bench.patience();
            sender.send();
            boolean ended = sender.awaitEnd(patience, TIMEOUT);
            boolean allAcknowledged = sender.acknowledged() == RECORDS_WITHOUT_FAULTS;
            trial.note(
                    END_WITHOUT_FAULTS,
                    sender.worker().end().map(Program.End::inBrief).orElse(Message.of("has not ended in time")));
            trial.note(
                    REPORTED_WITHOUT_FAULTS,
                    (long) sender.acknowledged(),
                    allAcknowledged ? Optional.empty() : Optional.of(patience.waited()));
            sender.worker().close();
            if (allAcknowledged || !ended) {
                return allAcknowledged;
            }
        }
        return false;
    }

    /** Two workers and the reference producers send while both followers are paused. Then one worker and the leader are killed. */
    private void killLeader(int round, boolean smallBuffer) throws Exception {
        Event.PartitionSeen partition = awaitInSync(List.of(topic)).get(0);
        int leader = partition.leader().orElseThrow();
        List<Integer> brokers = partition.replicas().stream()
                .map(Event.Replica::broker)
                .sorted(Comparator.comparing(broker -> broker != leader))
                .toList();
        Sender survivor = sender("sender 2", "b", round);
        Sender victim = sender("sender 3", "c", round);
        try (ReferenceProducers references =
                new ReferenceProducers(bench, Trial.NUMBER.in(bench.history()).orElseThrow(), round)) {
            List<String> topics = Stream.concat(references.topics().stream(), Stream.of(topic))
                    .toList();
            survivor.prepare(NodeId.kafka(leader), smallBuffer);
            victim.prepare(NodeId.kafka(leader), smallBuffer);
            references.replaceTopics(brokers);
            awaitInSync(topics);
            references.open();
            if (!Eventually.holds(
                    TIMEOUT, () -> survivor.worker().isHeld() && victim.worker().isHeld())) {
                throw new ClusterException(Message.of(
                        "send did not return within {0} s for one record, although it had for many.",
                        TIMEOUT.toSeconds()));
            }
            crashWhileFollowersArePaused(brokers, () -> {
                bench.phase(Message.of(
                        "round {0}: the followers are paused; only {1} gets records", round, NodeId.kafka(leader)));
                references.answerLastFetches();
                Patience patience = bench.patience();
                survivor.worker().release();
                victim.worker().release();
                references.send();
                patience.holds(
                        FOLLOWER_PAUSE,
                        () -> survivor.worker().end().isPresent()
                                && victim.worker().end().isPresent());
                trial.note(Round.SENDING, Message.of("over"), Optional.of(patience.waited()));
                victim.worker().kill();
                bench.phase(Message.of(
                        "round {0}: killing the leader {1}, resuming the followers", round, NodeId.kafka(leader)));
            });
            bench.phase(Message.of("round {0}: {1} was killed; a follower takes over", round, NodeId.kafka(leader)));
            if (!survivor.awaitEnd(bench.patience(), LAST_REPORTS_TIMEOUT)) {
                trial.note(Round.STILL_RUNNING_AFTER_KILL, Message.of("for {0} s", LAST_REPORTS_TIMEOUT.toSeconds()));
            }
            trial.closeWorkers();
            replicas.await(
                    topics, TIMEOUT, "get a new leader", each -> each.leader().orElseThrow() != leader);
            bench.phase(
                    Message.of("round {0}: {1} restarts and copies the new leader's log", round, NodeId.kafka(leader)));
            // A leader with too few replicas in sync hides its newest records (KIP-966).
            awaitInSync(topics);
            references.recordTopicContents();
        }
    }

    /** Creates a sender with random values. Otherwise a program could write them before the fault, and report them during it. */
    private Sender sender(String name, String valueTag, int round) {
        return new Sender(
                trial,
                name,
                "%d%s%d-%04x-"
                        .formatted(
                                trial.number(), valueTag, round, trial.random().nextInt(0x10000)),
                RECORDS_PER_ROUND);
    }

    /** Pauses the followers, sends, and kills the leader. It restarts at once, but is accepted only after its registration expires. */
    private void crashWhileFollowersArePaused(List<Integer> brokers, Trial.Action sending) throws Exception {
        Fault crash = new Fault.Crash(NodeId.kafka(brokers.get(0)));
        try {
            trial.during(
                    new Fault.Pause(NodeId.kafka(brokers.get(1))),
                    () -> trial.during(new Fault.Pause(NodeId.kafka(brokers.get(2))), () -> {
                        sending.run();
                        List<Proof> killed = crash.inflict(trial.cluster());
                        trial.record(at -> new Event.Inflicted(at, crash.words(), killed));
                    }));
        } finally {
            List<Proof> started = crash.heal(trial.cluster());
            if (!started.isEmpty()) {
                trial.record(at -> new Event.Healed(at, crash.words(), started));
            }
        }
    }

    private List<Event.PartitionSeen> awaitInSync(List<String> topics) throws InterruptedException {
        return replicas.await(topics, TIMEOUT, "get all its replicas in sync", ReplicaProbe::isFullyInSync);
    }
}
