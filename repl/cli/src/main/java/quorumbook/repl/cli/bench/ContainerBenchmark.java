package quorumbook.repl.cli.bench;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.cluster.Availability;
import quorumbook.labs.cluster.Backend;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.Rival;
import quorumbook.labs.cluster.Run;

/** Compares the start-up time of Quorumbook's three Kafka nodes in containers with that of one node in Testcontainers' Kafka container. */
final class ContainerBenchmark implements SpeedBenchmark {
    private static final Figure CONTAINERS =
            new Figure("containers", "3 Kafka nodes ready, against one", Unit.SECONDS, new Goal.Ratio(1));
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final ClusterSpec THREE_NODES = KRaft.combined(3);

    private final Backend backend;
    private final Run run;
    private Optional<Rival> baseline = Optional.empty();

    ContainerBenchmark(Backend backend, Run run) {
        this.backend = backend;
        this.run = run;
    }

    @Override
    public List<Figure> figures() {
        return List.of(CONTAINERS);
    }

    @Override
    public String baselineDescription() {
        return baseline.map(Rival::words).orElse("Testcontainers' KafkaContainer");
    }

    @Override
    public Optional<String> skipReason() {
        if (backend.availabilityOffline() instanceof Availability.Unavailable unavailable) {
            return Optional.of(unavailable.why() + " " + unavailable.remedy());
        }
        baseline = backend.rival();
        return baseline.isPresent()
                ? Optional.empty()
                : Optional.of("the jar of Testcontainers' KafkaContainer is not there; mvn package lays it");
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) {
        progress.phase("making class-data archives where there are none, which takes a minute");
        backend.warm(run);
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) {
        long startNanos = System.nanoTime();
        try (Cluster cluster = backend.bringUp(THREE_NODES, run, TIMEOUT, Progress.silent(), started -> {})) {
            return Map.of(CONTAINERS.name(), Unit.SECONDS.of(System.nanoTime() - startNanos));
        }
    }

    @Override
    public Map<String, Double> measureBaseline(Set<String> wanted) throws Exception {
        long startNanos = System.nanoTime();
        try (Rival.Running singleNode = baseline.orElseThrow().launch(KRaft.combined(1), run)) {
            return Map.of(CONTAINERS.name(), Unit.SECONDS.of(System.nanoTime() - startNanos));
        }
    }

    @Override
    public void close() {}
}
