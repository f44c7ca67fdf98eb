package quorumbook.labs.cluster.container;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import quorumbook.labs.cluster.ClientPorts;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.PortClaim;
import quorumbook.labs.cluster.StandardPort;

/** Ports that were free a moment ago; while a node is down, a claim keeps other workbooks from its port. */
final class LoopbackPorts implements AutoCloseable {

    private final Map<NodeId, Integer> ports;
    private final List<PortClaim> claims;

    private LoopbackPorts(Map<NodeId, Integer> ports, List<PortClaim> claims) {
        this.ports = Map.copyOf(ports);
        this.claims = List.copyOf(claims);
    }

    /** Chooses a port for each node, and keeps other workbooks from them. */
    static LoopbackPorts choose(List<NodeId> nodes, ClientPorts clientPorts) {
        Map<NodeId, Integer> chosen = new HashMap<>();
        List<PortClaim> claims = new ArrayList<>();
        for (NodeId node : nodes) {
            PortClaim claim = clientPorts
                    .preferredFor(node)
                    .flatMap(StandardPort::claim)
                    .orElseGet(() -> PortClaim.onFreePort(ThreadLocalRandom.current()));
            claims.add(claim);
            chosen.put(node, claim.port());
        }
        return new LoopbackPorts(chosen, claims);
    }

    int of(NodeId node) {
        return Objects.requireNonNull(ports.get(node));
    }

    /** The cluster is gone. */
    @Override
    public void close() {
        claims.forEach(PortClaim::close);
    }
}
