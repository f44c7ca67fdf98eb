package quorumbook.labs.cluster.ready;

import quorumbook.labs.cluster.NodeId;

/** The result of one poll while waiting for a cluster to become ready. */
sealed interface Awaited {
    record Ready() implements Awaited {}

    /**
     * The cluster is not ready yet.
     *
     * @param phase the current phase, for the learner: {@code "electing"}
     * @param node the first node that is not ready
     * @param words what the node is expected to do and what was observed instead: {@code "to serve; it says …"}
     */
    record Waiting(String phase, NodeId node, String words) implements Awaited {}

    /** The cluster cannot become ready, however long the caller waits. */
    record Hopeless(NodeId node, String words) implements Awaited {}
}
