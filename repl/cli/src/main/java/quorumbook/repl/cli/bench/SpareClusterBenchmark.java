package quorumbook.repl.cli.bench;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import quorumbook.labs.Attempt;
import quorumbook.labs.Lab;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Backend;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Progress;
import quorumbook.labs.cluster.Run;
import quorumbook.repl.runtime.Clusters;

/** Measures the time from the end of an attempt that killed a server to the start of the next, while a spare cluster is ready. */
final class SpareClusterBenchmark implements SpeedBenchmark {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final Lab lab;
    private final Clusters clusters;
    private final Figure figure;
    private long seed;

    SpareClusterBenchmark(Backend backend, Run run, Lab lab) {
        this.lab = lab;
        this.clusters = new Clusters(backend, run);
        String id = lab.id().toString();
        this.figure = new Figure(
                "spare-" + id.substring(id.indexOf('/') + 1), "the next attempt, servers spoilt", Unit.SECONDS);
    }

    @Override
    public List<Figure> figures() {
        return List.of(figure);
    }

    @Override
    public Map<String, Double> measureQuorumbook(Set<String> wanted) throws Exception {
        Attempt damaged = clusters.begin(lab, ++seed, Progress.silent());
        damaged.done(
                damaged.cluster().kill(damaged.cluster().spec().nodes().get(0).id()));
        clusters.startSpareIfNotReusable();
        if (!Eventually.holds(TIMEOUT, clusters::hasSpare)) {
            throw new ClusterException(
                    "no spare was made within " + TIMEOUT.toSeconds() + " s: is there memory for a second cluster?");
        }
        long begun = System.nanoTime();
        clusters.begin(lab, ++seed, Progress.silent());
        return Map.of(figure.name(), figure.unit().of(System.nanoTime() - begun));
    }

    @Override
    public void close() {
        clusters.close();
    }
}
