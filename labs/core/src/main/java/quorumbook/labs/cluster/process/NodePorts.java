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
    private final String others;

    private NodePorts(List<Ports.Reserved> reserved, NodeAddresses addresses, String others) {
        this.reserved = reserved;
        this.addresses = addresses;
        this.others = others;
    }

    static NodePorts reserve(Software software, Ports ports, Optional<StandardPort> preferred) {
        int count = software == Software.ZOOKEEPER ? 3 : 2;
        List<Ports.Reserved> reserved = Stream.concat(
                        preferred.flatMap(Ports::claim).stream(), Stream.generate(ports::reserve))
                .limit(count)
                .toList();
        List<Endpoint> doors = reserved.stream()
                .map(port -> new Endpoint(Ports.HOST, port.number()))
                .toList();
        // Brokers connect to each other on the client port, because a separate listener has no benefit on one machine.
        NodeAddresses addresses = software == Software.ZOOKEEPER
                ? new NodeAddresses(doors.get(0), doors.get(1), doors.get(2))
                : new NodeAddresses(doors.get(0), doors.get(0), doors.get(1));
        return new NodePorts(reserved, addresses, "/reset for a cluster on other ports");
    }

    /** Claims the given ports of a hand-installed server, so that other Quorumbook processes do not use them. */
    static NodePorts claim(HandInstalled.Doors doors) {
        List<Ports.Reserved> claimed = new ArrayList<>();
        try {
            for (int port : new int[] {doors.client(), doors.quorum(), doors.election()}) {
                claimed.add(Ports.claim(port));
            }
        } catch (ClusterException e) {
            claimed.forEach(Ports.Reserved::giveUp);
            throw e;
        }
        List<Endpoint> found = claimed.stream()
                .map(port -> new Endpoint(Ports.HOST, port.number()))
                .toList();
        NodeAddresses addresses = new NodeAddresses(found.get(0), found.get(1), found.get(2));
        return new NodePorts(claimed, addresses, "open the lesson again with /goto for other ports");
    }

    /** Tells the learner how to get other ports, as a clause for an error message. */
    String others() {
        return others;
    }

    NodeAddresses address() {
        return addresses;
    }

    void giveUp() {
        reserved.forEach(Ports.Reserved::giveUp);
    }

    /** The first of these ports that another program is using. */
    Optional<Integer> taken() {
        return reserved.stream()
                .map(Ports.Reserved::number)
                .filter(port -> !Ports.isFree(port))
                .findFirst();
    }
}
