package quorumbook.labs.kafka.nminusone;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Cause;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Outcome;
import quorumbook.labs.history.Request;
import quorumbook.labs.kafka.nminusone.NMinusOne.Topic;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.probe.ReplicaProbe;
import quorumbook.labs.probe.TopicProbe;
import quorumbook.labs.workload.KafkaSender;

/**
 * Kills the brokers one by one, writes and reads each time, and restarts them. A leader whose ISR is below the minimum cannot
 * advance its high watermark (KIP-966), so the last broker alive must already be the leader, or the newest records stay hidden.
 */
final class KillScript {
    /** The number of dead brokers during the events that follow this note, or {@link #ALL_RESTARTED}. */
    static final Note<String> DEAD = Note.text("dead-brokers");

    static final String ALL_RESTARTED = "all";
    static final int RECORDS_PER_STEP = 5;

    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(10);
    private static final int NO_ANSWER_MILLIS = 2_000;
    private static final Map<String, Object> TIMEOUTS = Map.of(
            "request.timeout.ms",
            NO_ANSWER_MILLIS - 500,
            "delivery.timeout.ms",
            NO_ANSWER_MILLIS,
            "max.block.ms",
            NO_ANSWER_MILLIS);

    private final Trial trial;
    private final Bench bench;
    private final Admin admin;
    private final List<String> topics;
    private final KafkaSender sender;
    private int sentCount;

    KillScript(Trial trial) {
        this.trial = trial;
        this.bench = trial.bench();
        this.admin = bench.admin();
        this.topics = Stream.of(Topic.values())
                .map(topic -> topic.nameIn(bench.given()))
                .toList();
        this.sender = trial.closeAtEnd(
                KafkaSender.open("writer", trial.cluster().bootstrapServers(), "all", TIMEOUTS, bench.journal()));
    }

    void run() throws Exception {
        List<Integer> all = List.of(1, 2, 3);
        testWith(all);
        sender.close();
        trial.phase("all brokers come back");
        awaitInSync(all, Duration.ofSeconds(60));
        trial.note(DEAD, ALL_RESTARTED);
        for (String topic : topics) {
            read(topic);
        }
    }

    private void testWith(List<Integer> aliveBrokers) throws Exception {
        String dead = Integer.toString(NMinusOne.BROKERS - aliveBrokers.size());
        trial.phase(Message.of("{0} of 3 brokers dead", dead));
        if (aliveBrokers.isEmpty()) {
            trial.note(DEAD, dead);
            tryWithoutBrokers();
            return;
        }
        int leader = awaitInSync(aliveBrokers, Duration.ofSeconds(20))
                .get(1)
                .leader()
                .orElseThrow();
        trial.note(DEAD, dead);
        for (Topic topic : Topic.values()) {
            write(topic.nameIn(bench.given()), topic.minimum() <= aliveBrokers.size());
            read(topic.nameIn(bench.given()));
        }
        // Kill the leader of the topic with a minimum of two first, then its remaining follower, and then the last
        // broker.
        int victim = aliveBrokers.size() == 2 ? aliveBrokers.get(1 - aliveBrokers.indexOf(leader)) : leader;
        trial.during(
                new Fault.Crash(NodeId.kafka(victim)),
                () -> testWith(
                        aliveBrokers.stream().filter(broker -> broker != victim).toList()));
    }

    private List<Event.PartitionSeen> awaitInSync(List<Integer> brokers, Duration timeout) throws InterruptedException {
        List<Event.PartitionSeen> partitions = new ReplicaProbe(bench)
                .await(
                        topics,
                        timeout,
                        Message.of("get the ISR {0}", brokers.toString()),
                        partition -> ReplicaProbe.inSync(partition).equals(brokers));
        partitions.forEach(bench::note);
        return partitions;
    }

    /**
     * Writes records, and retries the first while the producer finds the leader. If enough brokers are alive, a refusal is retried too,
     * since a busy broker can leave the ISR.
     */
    private void write(String topic, boolean enoughAlive) throws InterruptedException {
        boolean accepted = Eventually.look(
                        REPLY_TIMEOUT,
                        Duration.ofMillis(200),
                        () -> send(topic).get(REPLY_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS),
                        outcome -> outcome instanceof Outcome.Ok || (!enoughAlive && outcome instanceof Outcome.Failed))
                .last()
                .filter(Outcome.Ok.class::isInstance)
                .isPresent();
        for (int more = 1; accepted && more < RECORDS_PER_STEP; more++) {
            Future<Outcome> unused = send(topic);
        }
        sender.flush();
    }

    private Future<Outcome> send(String topic) {
        sentCount++;
        return sender.send(topic, "n", "record-" + sentCount);
    }

    private void read(String topic) throws InterruptedException {
        long operation = bench.journal().invoke("reader", Request.read(topic));
        Eventually.Sight<Event.LogSeen> log =
                Eventually.look(REPLY_TIMEOUT, () -> TopicProbe.log(bench, topic), found -> true);
        log.last().ifPresent(bench::note);
        bench.journal()
                .end(operation, log.satisfied() ? Outcome.ok() : new Outcome.Unknown(String.valueOf(log.failure())));
    }

    /** Tries to read and write with all brokers dead. The requests run concurrently, because each takes its full timeout. */
    private void tryWithoutBrokers() throws InterruptedException {
        Map<Long, Future<?>> reads = new LinkedHashMap<>();
        for (String topic : topics) {
            reads.put(
                    bench.journal().invoke("reader", Request.read(topic)),
                    admin.listOffsets(
                                    Map.of(new TopicPartition(topic, 0), OffsetSpec.latest()),
                                    new ListOffsetsOptions().timeoutMs(NO_ANSWER_MILLIS))
                            .all());
            Future<Outcome> unused = send(topic);
        }
        for (Map.Entry<Long, Future<?>> read : reads.entrySet()) {
            try {
                read.getValue().get();
                bench.journal().end(read.getKey(), Outcome.ok());
            } catch (ExecutionException e) {
                bench.journal()
                        .end(
                                read.getKey(),
                                new Outcome.Unknown(Cause.of(e).getClass().getSimpleName()));
            }
        }
        sender.flush();
    }
}
