package quorumbook.labs.kafka.mininsync;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Outcome;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.probe.PartitionProbe;
import quorumbook.labs.probe.TopicProbe;
import quorumbook.labs.workload.KafkaSender;

/**
 * Pauses one follower, then the other follower, and writes to the partition after each pause.
 *
 * @param reference a topic with min.insync.replicas=2, so that the correct predictions do not depend on the learner's setting
 */
record PauseScript(
        Trial trial, PartitionProbe orders, PartitionProbe reference, KafkaSender acksAll, KafkaSender acksOne) {
    static final String ONE_PAUSED = "one follower is paused";
    static final String BOTH_PAUSED = "both followers are paused";

    static final Note<Long> MINIMUM = Note.number("min.insync.replicas");
    static final Note<Long> ACK_DELAY_MILLIS = Note.number("milliseconds until the acknowledgement");
    static final Note<Boolean> ACKS_1_ACKNOWLEDGED = Note.flag("acknowledged with acks=1");

    /** Whether a write to the learner's topic was acknowledged. {@code of(n)} gives the note for an ISR of n replicas. */
    static final Note<Boolean> ACKNOWLEDGED = Note.flag("acknowledged with acks=all and an ISR of ");

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    static void run(Trial trial) throws Exception {
        Bench bench = trial.bench();
        PartitionProbe orders = new PartitionProbe(bench, trial.given("orders"));
        Event.PartitionSeen before = orders.awaitFullyReplicated();
        List<Integer> brokers = before.replicas().stream()
                .map(Event.Replica::broker)
                .sorted(Comparator.comparing(broker -> broker != before.leader().orElseThrow()))
                .toList();
        // Metadata arrives in order, so a broker that knows this new topic also knows the learner's last configuration
        // change.
        PartitionProbe reference =
                Replication.createTopic(bench, orders.topic() + "-check-" + trial.number(), brokers, 2);
        trial.note(MINIMUM, Long.parseLong(TopicProbe.minimum(bench.admin(), orders.topic())));
        NodeId leader = NodeId.kafka(brokers.get(0));
        try (KafkaSender acksAll = Replication.producer(bench, leader, "all");
                KafkaSender acksOne = Replication.producer(bench, leader, "1")) {
            new PauseScript(trial, orders, reference, acksAll, acksOne)
                    .pause(NodeId.kafka(brokers.get(1)), NodeId.kafka(brokers.get(2)));
        }
    }

    private void pause(NodeId first, NodeId second) throws Exception {
        // The first write to a topic fetches metadata from any broker, so it must come before a pause.
        for (KafkaSender producer : List.of(acksAll, acksOne)) {
            isAcknowledged(producer, orders);
            isAcknowledged(producer, reference);
        }
        trial.phase(ONE_PAUSED);
        trial.during(new Fault.Pause(first), () -> {
            long begun = System.nanoTime();
            var unused = acksOne.send(orders.topic(), "lab", "lets the follower fall behind");
            Replication.write(acksAll, reference.topic(), 1);
            trial.note(
                    ACK_DELAY_MILLIS,
                    Duration.ofNanos(System.nanoTime() - begun).toMillis());
            trial.bench().note(orders.awaitIsr());
            trial.note(ACKNOWLEDGED.of(2), isAcknowledged(acksAll, orders));
            trial.phase(BOTH_PAUSED);
            trial.during(new Fault.Pause(second), this::writeToTheLeaderAlone);
        });
        trial.phase("the followers catch up");
        trial.bench().note(orders.awaitFullyReplicated());
    }

    private void writeToTheLeaderAlone() throws InterruptedException {
        // Write first, because a follower of an idle partition does not fall behind.
        Replication.write(acksOne, orders.topic(), 1);
        Replication.write(acksOne, reference.topic(), 1);
        trial.bench().note(orders.awaitIsr());
        trial.bench().note(reference.awaitIsr());
        trial.note(ACKNOWLEDGED.of(1), isAcknowledged(acksAll, orders));
        trial.note(ACKS_1_ACKNOWLEDGED, isAcknowledged(acksOne, reference));
    }

    /** Writes a record, and returns false only for NotEnoughReplicas. A timeout is inconclusive, so the write is then repeated. */
    private static boolean isAcknowledged(KafkaSender producer, PartitionProbe partition) throws InterruptedException {
        Eventually.Sight<Outcome> result = Eventually.look(
                TIMEOUT,
                Duration.ofMillis(500),
                () -> producer.send(partition.topic(), "lab", "test").get(),
                outcome -> outcome instanceof Outcome.Ok
                        || outcome.equals(new Outcome.Failed("NotEnoughReplicasException")));
        if (!result.satisfied()) {
            throw new Trouble(Message.of(
                    "The lab could not write to topic {0}: {1}.",
                    partition.topic(), result.last().map(Outcome::toString).orElse("no answer")));
        }
        return result.value() instanceof Outcome.Ok;
    }
}
