package quorumbook.repl.workbook.web;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.labs.kit.RunningSystem;

/**
 * All that was known of the cluster at one time. An optional component is empty until its first observation.
 *
 * @param minInSync each topic's {@code min.insync.replicas}
 * @param showsZxids false in a lesson that comes before zxids and epochs are taught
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

    /** Whether the two states are equal, ignoring the times of their observations. */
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
