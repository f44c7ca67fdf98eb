package quorumbook.labs.cluster.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.HandInstalled;
import quorumbook.labs.cluster.Software;
import quorumbook.labs.cluster.StandardPort;
import quorumbook.labs.cluster.config.NodeAddresses;

/** The reserved ports of one server. They stay the same for the life of its cluster. */
final class NodePorts {
    private final List<Ports.Reserved> reserved;
    private final NodeAddresses addresses;
    private final String retryAdvice;

    private NodePorts(List<Ports.Reserved> reserved, NodeAddresses addresses, String retryAdvice) {
        this.reserved = reserved;
        this.addresses = addresses;
        this.retryAdvice = retryAdvice;
    }

    static NodePorts reserve(Software software, Ports ports, Optional<StandardPort> preferred) {
        int count = software == Software.ZOOKEEPER ? 3 : 2;
        List<Ports.Reserved> reserved = Stream.concat(
                        preferred.flatMap(Ports::claim).stream(), Stream.generate(ports::reserve))
                .limit(count)
                .toList();
        List<Endpoint> endpoints = reserved.stream()
                .map(port -> new Endpoint(Ports.HOST, port.number()))
                .toList();
        // Brokers connect to each other on the client port, because a separate listener has no benefit on one machine.
        NodeAddresses addresses = software == Software.ZOOKEEPER
                ? new NodeAddresses(endpoints.get(0), endpoints.get(1), endpoints.get(2))
                : new NodeAddresses(endpoints.get(0), endpoints.get(0), endpoints.get(1));
        return new NodePorts(reserved, addresses, "/reset for a cluster on other ports");
    }

    /** Claims the given ports of a hand-installed server, so that other Quorumbook processes do not use them. */
    static NodePorts claim(HandInstalled.Doors endpoints) {
        List<Ports.Reserved> claimed = new ArrayList<>();
        try {
            for (int port : new int[] {endpoints.client(), endpoints.quorum(), endpoints.election()}) {
                claimed.add(Ports.claim(port));
            }
        } catch (ClusterException e) {
            claimed.forEach(Ports.Reserved::release);
            throw e;
        }
        List<Endpoint> found = claimed.stream()
                .map(port -> new Endpoint(Ports.HOST, port.number()))
                .toList();
        NodeAddresses addresses = new NodeAddresses(found.get(0), found.get(1), found.get(2));
        return new NodePorts(claimed, addresses, "open the lesson again with /goto for other ports");
    }

    /** Tells the learner how to get other ports, as a clause for an error message. */
    String retryAdvice() {
        return retryAdvice;
    }

    NodeAddresses address() {
        return addresses;
    }

    void release() {
        reserved.forEach(Ports.Reserved::release);
    }

    /** The first of these ports that another program is using. */
    Optional<Integer> taken() {
        return reserved.stream()
                .map(Ports.Reserved::number)
                .filter(port -> !Ports.isFree(port))
                .findFirst();
    }
}
