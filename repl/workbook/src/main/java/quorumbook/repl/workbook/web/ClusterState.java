package quorumbook.repl.workbook.web;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.kit.RunningSystem;

/**
 * All that was known of the cluster at one time. A part is empty until it is first observed.
 *
 * @param minInSync each topic's {@code min.insync.replicas}
 * @param showsZxids false in a lesson whose reader has not learned of zxids and epochs yet
 */
record ClusterState(
        Seen<List<ServerState>> servers,
        Set<CutLink> cuts,
        Optional<Seen<ZnodeTree>> tree,
        Optional<Seen<WatchList>> watches,
        Optional<Seen<Partitions>> partitions,
        DrawnLogs logs,
        Optional<Seen<List<GroupOffset>>> groups,
        List<RunningSystem.Status> workers,
        Map<String, Integer> minInSync,
        boolean showsZxids) {

    /** Whether the two differ at most in when they were observed. */
    boolean hasSameValues(ClusterState other) {
        return values().equals(other.values());
    }

    private List<Object> values() {
        return List.of(
                servers.value(),
                cuts,
                tree.map(Seen::value),
                watches.map(Seen::value),
                partitions.map(Seen::value),
                logs,
                groups.map(Seen::value),
                workers,
                minInSync);
    }
}
