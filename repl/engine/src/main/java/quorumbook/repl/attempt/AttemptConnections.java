package quorumbook.repl.attempt;

import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.labs.Attempt;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.repl.engine.Connections;

/** Builds the {@link Connections} through which the learner's Java reaches the cluster of an attempt. */
final class AttemptConnections {
    private AttemptConnections() {}

    static Connections of(Attempt attempt) {
        return new Connections(
                attempt.cluster().connectString(),
                attempt.cluster().bootstrapServers(),
                attempt.given().values(),
                brokers(attempt.cluster()));
    }

    /**
     * The addresses of all brokers, because each broker directs clients to the other brokers. ZooKeeper servers do not redirect clients,
     * and are omitted so that a worker cannot bypass its proxies.
     */
    static Set<String> brokers(Cluster cluster) {
        return cluster.spec().nodes().stream()
                .map(NodeSpec::id)
                .filter(id -> id.kind() == NodeId.Kind.KAFKA)
                .map(id -> cluster.client(id).toString())
                .collect(Collectors.toUnmodifiableSet());
    }
}
