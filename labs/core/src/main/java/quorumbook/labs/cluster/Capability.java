package quorumbook.labs.cluster;

import java.util.Set;
import java.util.TreeSet;

/** What a backend can do to a node of a given software. What is absent is refused, never replaced by something gentler. */
public enum Capability {
    KILL,
    PAUSE,
    /** Cut a ZooKeeper server off from its peers while it still answers its clients' questions. */
    ISOLATE_ZOOKEEPER,
    /** Cut a broker or controller off from its peers while it still answers its clients' questions. */
    ISOLATE_KAFKA,
    /** Cut one link between two ZooKeeper servers, and no other. */
    CUT_ZOOKEEPER_LINK,
    CUT_KAFKA_LINK,
    /** Let what two ZooKeeper servers tell each other arrive late. */
    DELAY_ZOOKEEPER_LINK,
    /** Freeze the learner's program. No backend lists it, because it depends on where the program runs, not the servers. */
    PAUSE_PROGRAM;

    /** What a lab demands of its servers, and they cannot do. */
    public static Set<Capability> missing(Set<Capability> demanded, Set<Capability> able) {
        Set<Capability> missing = new TreeSet<>(demanded);
        missing.removeAll(able);
        missing.remove(PAUSE_PROGRAM);
        return missing;
    }
}
