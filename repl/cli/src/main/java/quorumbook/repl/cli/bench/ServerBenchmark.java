package quorumbook.repl.cli.bench;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.cluster.Availability;
import quorumbook.labs.cluster.Backend;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.Run;
import quorumbook.labs.cluster.RuntimeChoice;

/** Measures the start-up time of three ZooKeeper servers and three Kafka nodes, and their memory. In containers, it times only Kafka. */
final class ServerBenchmark implements SpeedBenchmark {
    private static final Figure ENSEMBLE = new Figure("ensemble", "3 ZooKeeper servers ready", Unit.SECONDS);
    private static final Figure KAFKA = new Figure("kafka", "3 Kafka nodes ready", Unit.SECONDS);
    private static final Figure RSS = new Figure("memory", "RSS of these 3 + 3 in use", Unit.MEGABYTES);
    private static final Figure PSS = new Figure("memory-pss", "PSS of these 3 + 3 in use", Unit.MEGABYTES);
    private static final Figure CONTAINERS = new Figure("containers", "3 Kafka nodes ready", Unit.SECONDS);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Backend backend;
    private final Run run;

    ServerBenchmark(Backend backend, Run run) {
        this.backend = backend;
        this.run = run;
    }

    private boolean usesContainers() {
        return backend.name().equals(RuntimeChoice.CONTAINERS.word());
    }

    @Override
    public List<Figure> figures() {
        return usesContainers() ? List.of(CONTAINERS) : List.of(ENSEMBLE, KAFKA, RSS, PSS);
    }

    @Override
    public String legend() {
        return usesContainers() ? "" : "In use: after " + SampleWorkload.description() + ".";
    }

    @Override
    public Optional<String> skipReason() {
        return backend.availabilityOffline() instanceof Availability.Unavailable unavailable
                ? Optional.of(unavailable.why() + " " + unavailable.remedy())
                : Optional.empty();
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) {
        SpeedBenchmark.warm(backend, run, progress);
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
        Map<String, Double> values = new HashMap<>();
        boolean measuresMemory = Memory.isSupported() && wanted.stream().anyMatch(name -> name.startsWith(RSS.name()));
        if (measuresMemory || wanted.contains(ENSEMBLE.name())) {
            measure(ENSEMBLE, Ensemble.of(3), measuresMemory, values);
        }
        if (measuresMemory || wanted.contains(KAFKA.name())) {
            measure(KAFKA, KRaft.combined(3), measuresMemory, values);
        }
        if (wanted.contains(CONTAINERS.name())) {
            measure(CONTAINERS, KRaft.combined(3), false, values);
        }
        return values;
    }

    private void measure(Figure figure, ClusterSpec spec, boolean measuresMemory, Map<String, Double> values)
            throws Exception {
        long begun = System.nanoTime();
        try (Cluster cluster = backend.bringUp(spec, run, TIMEOUT, Progress.silent(), started -> {})) {
            values.put(figure.name(), figure.unit().of(System.nanoTime() - begun));
            if (measuresMemory) {
                SampleWorkload.runOn(cluster);
                values.merge(RSS.name(), Memory.ofServers(Memory.Metric.RSS), Double::sum);
                values.merge(PSS.name(), Memory.ofServers(Memory.Metric.PSS), Double::sum);
            }
        }
    }
}
