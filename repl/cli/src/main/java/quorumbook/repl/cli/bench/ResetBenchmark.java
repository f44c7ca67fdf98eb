package quorumbook.repl.cli.bench;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import quorumbook.labs.Attempt;
import quorumbook.labs.Lab;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Backend;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.Run;
import quorumbook.labs.reset.Reset;
import quorumbook.repl.runtime.Clusters;

/** Measures the time from the end of an attempt without faults to the start of the next. The baseline starts a new cluster. */
final class ResetBenchmark implements SpeedBenchmark {
    private static final int ZNODES = 10;
    private static final int PARTITIONS = 3;
    private static final int RESETS_PER_RUN = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Lab lab;
    private final Backend backend;
    private final Run run;
    private final Clusters clusters;
    private final Figure figure;
    private Optional<Attempt> latestAttempt = Optional.empty();
    private long seed;

    ResetBenchmark(Backend backend, Run run, Lab lab) {
        this.lab = lab;
        this.backend = backend;
        this.run = run;
        this.clusters = new Clusters(backend, run);
        String id = lab.id().toString();
        this.figure = new Figure(
                "reset-" + id.substring(id.indexOf('/') + 1), "the next attempt, hurt nothing", Unit.SECONDS);
    }

    @Override
    public List<Figure> figures() {
        return List.of(figure);
    }

    @Override
    public String baselineDescription() {
        return "a new cluster for it (" + lab.cluster().describe()
                + "), without the time that the old one takes to end; mean of "
                + RESETS_PER_RUN + " resets a run";
    }

    @Override
    public Optional<String> skipReason() {
        return Reset.blocker(lab.cluster()).map(why -> "every attempt gets a new cluster, since " + why);
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) throws Exception {
        SpeedBenchmark.warm(backend, run, progress);
        progress.phase("starting " + lab.cluster().describe());
        measureBaseline(wanted);
        measureQuorumbook(wanted);
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
        double seconds = 0;
        for (int i = 0; i < RESETS_PER_RUN; i++) {
            seconds += measureReset();
        }
        return Map.of(figure.name(), seconds / RESETS_PER_RUN);
    }

    private double measureReset() throws Exception {
        Attempt before = latestAttempt.orElseThrow();
        leaveData(before);
        long begun = System.nanoTime();
        Attempt after = clusters.begin(lab, ++seed, Progress.silent());
        double seconds = figure.unit().of(System.nanoTime() - begun);
        latestAttempt = Optional.of(after);
        if (before.cluster() != after.cluster()) {
            throw new ClusterException("the cluster was not proved clean and another was started");
        }
        return seconds;
    }

    /** Creates znodes and a topic, as an attempt would leave them behind. */
    private static void leaveData(Attempt attempt) throws Exception {
        Cluster cluster = attempt.cluster();
        if (!cluster.connectString().isEmpty()) {
            ZooKeeper client = attempt.bench().zooKeeper();
            for (int i = 0; i < ZNODES; i++) {
                client.create("/left-" + i, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
        }
        if (!cluster.bootstrapServers().isEmpty()) {
            NewTopic topic = new NewTopic("left", Optional.of(PARTITIONS), Optional.empty());
            Admin admin = attempt.bench().admin();
            admin.createTopics(List.of(topic)).all().get();
            // Brokers create the partitions after they have acknowledged the request. Wait for the partitions here,
            // because in a real attempt a check would read them, so this time belongs to the attempt and not to the
            // reset.
            if (!Eventually.holds(TIMEOUT, () -> countServedPartitions(admin, topic.name()) == PARTITIONS)) {
                throw new ClusterException("a new topic was not served within " + TIMEOUT.toSeconds() + " s");
            }
        }
    }

    private static int countServedPartitions(Admin admin, String topic)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> ends = IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(
                        partition -> new TopicPartition(topic, partition), any -> OffsetSpec.latest()));
        return admin.listOffsets(ends).all().get().size();
    }

    @Override
    public Map<String, Double> measureBaseline(Set<String> wanted) throws Exception {
        clusters.close();
        long begun = System.nanoTime();
        latestAttempt = Optional.of(clusters.beginFresh(lab, ++seed, Progress.silent()));
        return Map.of(figure.name(), figure.unit().of(System.nanoTime() - begun));
    }

    @Override
    public void close() {
        clusters.close();
    }
}
