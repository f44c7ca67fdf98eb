package quorumbook.labs.cluster.process;

import java.util.List;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.labs.cluster.config.NodeFiles;

/** Builds the command line that starts a server. */
interface ServerCommands {
    /** The command that starts the node. It must be run in the node's folder. */
    List<String> start(NodeSpec node, NodeFiles files);

    /** Whether the command formats a KRaft node's data folder itself. The caller must then leave that folder empty. */
    default boolean formatsStorage() {
        return false;
    }
}
