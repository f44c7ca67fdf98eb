package quorumbook.labs.cluster;

import java.util.Optional;

/** How a backend chooses the client ports of a new cluster. */
public enum ClientPorts {
    /** Every node gets a random port from {@link PortRange#ANY}. */
    RANDOM,
    /** A node gets its {@link StandardPort} if it has such a port and the port is free. Otherwise it gets a random port. */
    STANDARD;

    /** The port that the node should get if it is free. */
    public Optional<StandardPort> preferredFor(NodeId node) {
        return this == STANDARD ? StandardPort.of(node) : Optional.empty();
    }
}
