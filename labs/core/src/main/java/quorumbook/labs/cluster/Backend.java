package quorumbook.labs.cluster;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.text.Texts;

/** One way to run servers. Found by {@code ServiceLoader}. */
public interface Backend {
    /** {@code "processes"} or {@code "containers"}: what {@code --runtime} takes. */
    String name();

    /** Whether it can run clusters here and now, and why (not). It may wait 15 s for an engine that is waking up. */
    Availability availability();

    /** As {@link #availability}, but unavailable if an image would have to be pulled first. */
    default Availability availabilityOffline() {
        return availability();
    }

    /**
     * Pulls the missing images of these servers now. A launch does it too, but its caller may have a time limit.
     *
     * @throws ClusterException if a pull fails
     */
    default void pull(Set<Software> software, Progress progress) {}

    /** As {@link #pull}, unless a lab with these demands can start without its images. */
    default void pullRequired(ClusterSpec spec, Set<Capability> demands, Progress progress) {
        if (!(spec instanceof HandInstalled)) {
            pull(spec.software(), progress);
        }
    }

    /** Starts no more downloads for later labs. A command that runs one lab would cancel them when it exits. */
    default void disableBackgroundPulls() {}

    /** Whether it can start such servers on this system now, without a download. */
    default boolean canRun(Software software) {
        return true;
    }

    /** As {@link #pull}, for every image that this runtime ever uses. */
    default void pullAll(Progress progress) {
        pull(EnumSet.allOf(Software.class), progress);
    }

    /** Why {@code --runtime auto} passes it over although it is available. A learner can still ask for it by name. */
    default Optional<String> reasonToAvoid() {
        return Optional.empty();
    }

    /** What it can do to the nodes of such a cluster. */
    Set<Capability> capabilities(ClusterSpec spec);

    /**
     * Starts a cluster and returns when its processes run (unless the shape is stopped at first); ready is what {@link
     * Cluster#awaitReady} waits for. On failure nothing is left behind.
     */
    Cluster launch(ClusterSpec spec, Run run, Progress progress);

    /** A backend like this one whose clusters get {@link ClientPorts#STANDARD}; this one if it cannot choose ports. */
    default Backend onStandardPorts() {
        return this;
    }

    /**
     * A ready cluster, on other ports if somebody else was quicker on the first ones. On failure nothing is left behind.
     *
     * @param launched is told of each cluster as soon as its processes run, so that its start can be watched
     */
    default Cluster bringUp(
            ClusterSpec spec, Run run, Duration deadline, Progress progress, Consumer<Cluster> launched) {
        for (int attempt = 1; ; attempt++) {
            try {
                return ready(launch(spec, run, progress), deadline, progress, launched);
            } catch (PortTaken e) {
                if (attempt == 3) {
                    throw e;
                }
                progress.phase("choosing other ports");
            }
        }
    }

    private static Cluster ready(Cluster cluster, Duration deadline, Progress progress, Consumer<Cluster> launched) {
        try {
            launched.accept(cluster);
            cluster.awaitReady(deadline, progress);
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    /**
     * Starts a Kafka node that belongs to no lab, and returns when its process runs.
     *
     * @param settings added to the defaults of a one-node cluster; they name at least the listeners and the voter, node 1
     * @throws ClusterException if this runtime cannot do that
     */
    default StandaloneBroker launchBroker(Run run, Map<String, String> settings) {
        throw new ClusterException(Texts.of("The runtime {0} starts only the clusters of labs.", name()));
    }

    /**
     * Removes what runs that died have left in this runtime, and touches nothing of a living one. Where the runtime is
     * missing it costs nothing and says nothing.
     *
     * @return what was removed, a sentence each; empty if there was nothing
     */
    List<String> sweep(Run run);

    /** Prepares in the background what makes later starts faster (class-data archives). Never needed, never fails a start. */
    default void warmUp(Run run) {
        if (!"off".equals(System.getenv("QUORUMBOOK_TRAINING"))) {
            DaemonThreads.start("quorumbook-warm-up", () -> warm(run)).setPriority(Thread.MIN_PRIORITY);
        }
    }

    /** As {@link #warmUp}, here and now; returns when it is done, or when another workbook is doing it. */
    default void warm(Run run) {
        warm(run, EnumSet.allOf(Software.class));
    }

    /** As {@link #warm(Run)}, for servers of these line-ups alone. */
    default void warm(Run run, Set<Software> software) {}

    /** How the same servers are started without us, where there is something to compare with. */
    default Optional<Rival> rival() {
        return Optional.empty();
    }

    /** Findings for {@code doctor}, in the order in which they are shown. */
    List<Finding> examine();
}
