package quorumbook.labs.fault;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.labs.cluster.Cluster;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.cluster.PortClaim;
import quorumbook.labs.cluster.StandardPort;

/** The way from one group of clients to all servers of a cluster. It can be isolated while other clients go on. */
public final class ClientNetwork implements AutoCloseable {
    private final ClientLinks links;
    private final List<PortClaim> claims;
    private volatile boolean isIsolated;

    private ClientNetwork(ClientLinks links, List<PortClaim> claims) {
        this.links = links;
        this.claims = claims;
    }

    public static ClientNetwork to(Cluster cluster) {
        return new ClientNetwork(ClientLinks.to(cluster), List.of());
    }

    /** Like {@link #to}, with each {@link StandardPort} that is free. */
    public static ClientNetwork onStandardPorts(Cluster cluster) {
        Map<NodeId, PortClaim> claims = new HashMap<>();
        for (NodeSpec node : cluster.spec().nodes()) {
            StandardPort.of(node.id()).flatMap(StandardPort::claim).ifPresent(claim -> claims.put(node.id(), claim));
        }
        Map<NodeId, Integer> ports = new HashMap<>();
        claims.forEach((node, claim) -> ports.put(node, claim.port()));
        return new ClientNetwork(
                ClientLinks.open(cluster, node -> Optional.empty(), ports), List.copyOf(claims.values()));
    }

    public String connectString() {
        return links.connectString();
    }

    public String bootstrapServers() {
        return links.bootstrapServers();
    }

    /** The address of each ZooKeeper server and broker for these clients. */
    public Map<NodeId, Endpoint> addresses() {
        return links.all().stream().collect(Collectors.toMap(ClientLink::node, ClientLink::endpoint));
    }

    public int openConnections() {
        return links.all().stream().mapToInt(ClientLink::countOpenConnections).sum();
    }

    /** The ZooKeeper sessions that these clients have opened. */
    public Set<Long> sessions() {
        return links.all().stream()
                .flatMap(link -> link.handshakes().stream())
                .map(Handshake::granted)
                .collect(Collectors.toSet());
    }

    /** Lets nothing through, like a network that drops all packets. Neither side is told. */
    public void isolate() {
        isIsolated = true;
        links.all().forEach(ClientLink::isolate);
    }

    public void rejoin() {
        isIsolated = false;
        links.all().forEach(ClientLink::rejoin);
    }

    public boolean isIsolated() {
        return isIsolated;
    }

    @Override
    public void close() {
        links.close();
        claims.forEach(PortClaim::close);
    }
}
