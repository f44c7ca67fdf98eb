package quorumbook.labs.cluster;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import quorumbook.labs.text.Texts;

/** The shape of a cluster: which servers, in which duty, running or stopped at first. Equal shapes can share a cluster. */
public sealed interface ClusterSpec permits Ensemble, HandInstalled, KRaft, KafkaOnZooKeeper, SideBySide {
    /** Every node, in the order in which it is shown. */
    List<NodeSpec> nodes();

    /** The kinds of server that it has. */
    default Set<Software> software() {
        return nodes().stream().map(NodeSpec::software).collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether the servers run when the lab begins. */
    Initially initially();

    /** Whether that node runs when the lab begins. */
    default boolean runsAtFirst(NodeId node) {
        return initially() == Initially.RUNNING && !isSpare(node);
    }

    /** Whether the node is configured but left for the learner to start, as a machine that is added later. */
    default boolean isSpare(NodeId node) {
        return false;
    }

    /** Whether {@code zk reconfig} can change its members, so that {@link NodeSpec#duty} holds only at first. */
    default boolean isReconfigurable() {
        return false;
    }

    default ServerSettings settings() {
        return ServerSettings.DEFAULT;
    }

    /** The settings of the servers that run this software. */
    default ServerSettings settings(Software software) {
        return settings();
    }

    /** The shape in words, for the first screen and for messages: {@code "3 ZooKeeper servers"}. */
    String describe();

    /** The node of that id, or an error that lists those there are. */
    default NodeSpec node(NodeId id) {
        return nodes().stream()
                .filter(node -> node.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new ClusterException(Texts.of(
                        "there is no {0} in this cluster; it has {1}",
                        id,
                        String.join(
                                ", ",
                                nodes().stream()
                                        .map(node -> node.id().toString())
                                        .toList()))));
    }

    /** Whether the servers run when the lab begins, or wait for the learner to start them. */
    enum Initially {
        RUNNING,
        STOPPED
    }
}
