package quorumbook.repl.workbook.web;

import java.util.Optional;
import quorumbook.labs.cluster.LinkVerb;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Proof;

/** A link between two servers that a fault has cut. */
record CutLink(NodeId one, NodeId other) {

    /** The link that a fault has cut, if any, taken from the proof that the fault took effect. */
    static Optional<CutLink> of(Proof proof) {
        return LinkVerb.peer(proof).map(other -> new CutLink(proof.node(), other));
    }

    boolean touches(NodeId node) {
        return one.equals(node) || other.equals(node);
    }
}
