package quorumbook.repl.workbook.web;

import java.util.Optional;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Proof;

/** A link between two servers that a fault has cut. */
record CutLink(NodeId one, NodeId other) {
    private static final String VERB = "cut off from ";

    /** The link that the proof has cut, if any. */
    static Optional<CutLink> of(Proof proof) {
        return proof.verb().startsWith(VERB)
                ? NodeId.parse(proof.verb().substring(VERB.length())).map(other -> new CutLink(proof.node(), other))
                : Optional.empty();
    }

    boolean touches(NodeId node) {
        return one.equals(node) || other.equals(node);
    }
}
