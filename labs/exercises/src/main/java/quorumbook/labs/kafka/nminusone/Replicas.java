package quorumbook.labs.kafka.nminusone;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import quorumbook.labs.Bench;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kafka.nminusone.NMinusOne.Topic;
import quorumbook.labs.kit.Replication;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.probe.ReplicaProbe;
import quorumbook.labs.probe.TopicProbe;

/** Reads the state of the exercise's two topics. It retries, because the queried broker may learn of the learner's change late. */
record Replicas(Bench bench) {
    static final Note<List<String>> DOWN = Note.words("brokers-down", ", ");

    /** A topic's min.insync.replicas. {@code of(topicName)} gives the note for one topic. */
    static final Note<String> MINIMUM = Note.text("minimum-of-");

    /** A topic's ISR at the time of a prediction. {@code of(topic.key())} gives the note for one topic. */
    static final Note<List<String>> IN_SYNC = Note.words("in-sync-", " ");

    private static final Duration PROPAGATION_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(10);

    static List<String> aliveBrokerNumbers(List<String> down) {
        return IntStream.rangeClosed(1, NMinusOne.BROKERS)
                .filter(number -> !down.contains("kafka" + number))
                .mapToObj(Integer::toString)
                .toList();
    }

    private List<Event.PartitionSeen> partitions(Topic topic) throws ExecutionException, InterruptedException {
        return new ReplicaProbe(bench).partitions(topic.nameIn(bench.given()));
    }

    void record(Trial trial) throws InterruptedException {
        List<String> down = Replication.brokersDown(bench);
        trial.note(DOWN, down);
        for (Topic topic : down.isEmpty() ? List.of(Topic.values()) : List.<Topic>of()) {
            String name = topic.nameIn(bench.given());
            if (Eventually.look(
                            PROPAGATION_TIMEOUT,
                            () -> partitions(topic),
                            found ->
                                    found.size() == 1 && found.get(0).replicas().size() == NMinusOne.BROKERS)
                    .last()
                    .orElse(List.of())
                    .isEmpty()) {
                continue;
            }
            Eventually.look(
                            CATCH_UP_TIMEOUT,
                            () -> partitions(topic),
                            found -> !found.isEmpty() && found.stream().allMatch(ReplicaProbe::isFullyInSync))
                    .last()
                    .orElse(List.of())
                    .forEach(bench::note);
            Eventually.look(
                            PROPAGATION_TIMEOUT,
                            () -> TopicProbe.minimum(bench.admin(), name),
                            Integer.toString(topic.minimum())::equals)
                    .last()
                    .ifPresent(value -> trial.note(MINIMUM.of(name), value));
        }
    }

    Map<String, String> stateAtPrediction() throws InterruptedException {
        Map<String, String> situation = new LinkedHashMap<>();
        List<String> down = Replication.brokersDown(bench);
        DOWN.put(situation, down);
        for (Topic topic : Topic.values()) {
            Eventually.look(
                            PROPAGATION_TIMEOUT,
                            () -> partitions(topic).stream()
                                    .flatMap(partition -> ReplicaProbe.inSync(partition).stream())
                                    .sorted()
                                    .distinct()
                                    .map(String::valueOf)
                                    .toList(),
                            aliveBrokerNumbers(down)::equals)
                    .last()
                    .ifPresent(found -> IN_SYNC.of(topic.key()).put(situation, found));
        }
        return situation;
    }

    /** Whether the registered brokers and the ISRs match the running brokers. After a kill or a restart, that takes some seconds. */
    boolean isAtRest() throws ExecutionException, InterruptedException {
        List<String> alive = aliveBrokerNumbers(Replication.brokersDown(bench));
        if (alive.isEmpty()) {
            return true;
        }
        if (!bench.admin().describeCluster().nodes().get().stream()
                .map(node -> node.idString())
                .sorted()
                .toList()
                .equals(alive)) {
            return false;
        }
        List<Event.PartitionSeen> all = new ArrayList<>(partitions(Topic.ONE));
        all.addAll(partitions(Topic.TWO));
        return all.stream()
                .flatMap(partition -> partition.replicas().stream())
                .allMatch(replica -> replica.inSync() == alive.contains(Integer.toString(replica.broker())));
    }
}
