package quorumbook.repl.cli.bench;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.cluster.Availability;
import quorumbook.labs.cluster.Backend;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.Rival;
import quorumbook.labs.cluster.Run;

/** Measures the start-up time and the memory of three ZooKeeper servers and three Kafka nodes that run as processes. */
final class ServerBenchmark implements SpeedBenchmark {
    private static final Figure ENSEMBLE =
            new Figure("ensemble", "3 ZooKeeper servers ready", Unit.SECONDS, new Goal.Ratio(0.45));
    private static final Figure KAFKA = new Figure("kafka", "3 Kafka nodes ready", Unit.SECONDS, new Goal.Ratio(0.3));
    private static final Figure RSS = memory("memory", "RSS of these 3 + 3 in use");
    private static final Figure PSS = memory("memory-pss", "PSS of these 3 + 3 in use");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Backend backend;
    private final Run run;

    private static Figure memory(String name, String what) {
        return new Figure(name, what, Unit.MEGABYTES, new Goal.Ratio(0.45));
    }

    ServerBenchmark(Backend backend, Run run) {
        this.backend = backend;
        this.run = run;
    }

    @Override
    public List<Figure> figures() {
        return List.of(ENSEMBLE, KAFKA, RSS, PSS);
    }

    @Override
    public String baselineDescription() {
        return "the same servers and configuration with the "
                + backend.rival().map(Rival::words).orElse("") + ", kafka-storage format included; in use: after "
                + SampleWorkload.description();
    }

    @Override
    public Optional<String> skipReason() {
        if (backend.availability() instanceof Availability.Unavailable unavailable) {
            return Optional.of(unavailable.why() + " " + unavailable.remedy());
        }
        return backend.rival().isPresent() ? Optional.empty() : Optional.of("needs a POSIX shell");
    }

    @Override
    public void prepare(Set<String> wanted, Progress progress) {
        progress.phase("making class-data archives where there are none, which takes a minute");
        backend.warm(run);
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
        return measure(wanted, spec -> backend.bringUp(spec, run, TIMEOUT, Progress.silent(), started -> {}));
    }

    @Override
    public Map<String, Double> measureBaseline(Set<String> wanted) throws Exception {
        Rival baseline = backend.rival().orElseThrow();
        return measure(wanted, spec -> baseline.launch(spec, run));
    }

    private interface ClusterStarter {
        Rival.Running startAndAwait(ClusterSpec spec) throws Exception;
    }

    private static Map<String, Double> measure(Set<String> wanted, ClusterStarter starter) throws Exception {
        Map<String, Double> values = new HashMap<>();
        boolean measuresMemory = Memory.isSupported() && wanted.stream().anyMatch(name -> name.startsWith(RSS.name()));
        if (measuresMemory || wanted.contains(ENSEMBLE.name())) {
            measure(ENSEMBLE, Ensemble.of(3), starter, measuresMemory, values);
        }
        if (measuresMemory || wanted.contains(KAFKA.name())) {
            measure(KAFKA, KRaft.combined(3), starter, measuresMemory, values);
        }
        return values;
    }

    private static void measure(
            Figure figure, ClusterSpec spec, ClusterStarter starter, boolean measuresMemory, Map<String, Double> values)
            throws Exception {
        long begun = System.nanoTime();
        try (Rival.Running cluster = starter.startAndAwait(spec)) {
            values.put(figure.name(), figure.unit().of(System.nanoTime() - begun));
            if (measuresMemory) {
                SampleWorkload.runOn(cluster);
                values.merge(RSS.name(), Memory.ofServers(Memory.Metric.RSS), Double::sum);
                values.merge(PSS.name(), Memory.ofServers(Memory.Metric.PSS), Double::sum);
            }
        }
    }

    @Override
    public void close() {}
}
