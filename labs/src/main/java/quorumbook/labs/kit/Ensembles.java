package quorumbook.labs.kit;

import java.time.Duration;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Condition;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Trouble;
import quorumbook.labs.observe.FourLetterWords;
import quorumbook.labs.observe.Observation;
import quorumbook.labs.observe.Role;
import quorumbook.labs.observe.Settling;
import quorumbook.labs.probe.EnsembleProbe;

/** Steps that bring an ensemble into a known state. They open no session, so they add no transaction. */
public final class Ensembles {
    private static final Duration TIMEOUT = Duration.ofSeconds(45);

    private static final Pattern OUTSTANDING = Pattern.compile("Outstanding: [1-9]");

    private Ensembles() {}

    /** Starts, resumes and reconnects the servers that the learner has left out of service. It does not wait for them. */
    public static void repair(Cluster cluster) {
        cluster.conditions().forEach((server, condition) -> {
            if (condition == Condition.STOPPED || condition == Condition.DIED) {
                cluster.start(server);
            } else if (condition == Condition.PAUSED) {
                cluster.resume(server);
            }
            if (cluster.condition(server) == Condition.ISOLATED) {
                cluster.rejoin(server);
            }
        });
    }

    /** Waits until the servers have settled, and returns their leader. */
    public static NodeId awaitLeader(Cluster cluster) throws InterruptedException {
        Eventually.Sight<Observation> sight = Settling.await(cluster, TIMEOUT);
        return sight.last()
                .filter(any -> sight.satisfied())
                .flatMap(Observation::leader)
                .orElseThrow(() ->
                        new ClusterException("The servers have not elected a leader. /cluster shows their roles."));
    }

    /** Whether the server has taken a request from a client, and has not answered it yet. */
    public static boolean hasOutstandingRequest(Cluster cluster, NodeId server) {
        return OUTSTANDING
                .matcher(FourLetterWords.ask("srvr", server, cluster.client(server), TIMEOUT))
                .find();
    }

    /**
     * Starts these servers, and waits until all that run have settled under that leader.
     *
     * @throws Trouble if they do not
     */
    public static void start(Cluster cluster, NodeId leader, NodeId... servers) throws InterruptedException {
        Stream.of(servers).forEach(cluster::start);
        Eventually.Sight<Observation> sight = Settling.await(cluster, TIMEOUT);
        if (!sight.satisfied() || !EnsembleProbe.hasRole(sight.value(), leader, Role.LEADER)) {
            throw new Trouble(Message.of(
                    "{0} did not become the leader while the exercise was set up. /reset tries again.", leader));
        }
    }
}
