package quorumbook.labs.kit;

import java.time.Duration;
import java.util.stream.Stream;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.Settling;
import quorumbook.labs.probe.EnsembleProbe;

/** Steps that bring a stopped ensemble into a known state. They open no session, so they add no transaction. */
public final class Ensembles {
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private Ensembles() {}

    /**
     * Starts these servers, and waits until all that run have settled under that leader.
     *
     * @throws Trouble if they do not
     */
    public static void start(Cluster cluster, NodeId leader, NodeId... servers) throws InterruptedException {
        Stream.of(servers).forEach(cluster::start);
        Eventually.Sight<Observation> sight = Settling.await(cluster, TIMEOUT);
        if (!sight.satisfied() || !EnsembleProbe.hasRole(sight.value(), leader, Role.LEADER)) {
            throw new Trouble(leader + " did not become the leader while the exercise was set up. /reset tries again.");
        }
    }
}
