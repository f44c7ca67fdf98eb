package quorumbook.repl.workbook.web;

import java.util.Optional;
import quorumbook.labs.cluster.LinkVerb;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.Proof;

/** A link between two servers that a fault has cut. */
record CutLink(NodeId one, NodeId other) {

    /** The link that the proof's action has cut, if any. */
    static Optional<CutLink> of(Proof proof) {
        return LinkVerb.peer(proof).map(other -> new CutLink(proof.node(), other));
    }

    boolean touches(NodeId node) {
        return one.equals(node) || other.equals(node);
    }
}
