package quorumbook.repl.workbook.web;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import quorumbook.labs.cluster.Endpoint;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.observe.FourLetterWords;
import quorumbook.labs.observe.Watches;

/**
 * The ZooKeeper watches on the servers that answered a query.
 *
 * @param sessions for each path, how many sessions watch its data, and the ids of the first few sessions
 * @param onChildren the number of child watches; ZooKeeper does not report their paths
 */
record WatchList(Map<String, Watchers> sessions, long onChildren) {
    private static final int MAX_PATHS = 120;
    private static final int MAX_PATH_LENGTH = 300;
    private static final int MAX_SESSIONS = 3;

    record Watchers(int count, List<Long> firstSessionIds) {}

    /** Queries the servers with ZooKeeper's four-letter commands, which need no session and use no zxid. Empty if no server answers. */
    static Optional<WatchList> query(Map<NodeId, Endpoint> servers, Duration timeout) {
        Map<NodeId, String> answers = FourLetterWords.ask("wchp", servers, timeout);
        return answers.isEmpty()
                ? Optional.empty()
                : Optional.of(of(answers.values(), Watches.onChildren(servers, answers, timeout)));
    }

    static WatchList of(Collection<String> wchp, long onChildren) {
        SortedMap<String, Set<Long>> all = new TreeMap<>();
        wchp.forEach(answer -> Watches.of(answer)
                .sessions()
                .forEach((path, ids) ->
                        all.computeIfAbsent(path, any -> new TreeSet<>()).addAll(ids)));
        Map<String, Watchers> watchersByPath = new TreeMap<>();
        all.forEach((path, ids) -> {
            if (!ids.isEmpty() && watchersByPath.size() < MAX_PATHS && path.length() <= MAX_PATH_LENGTH) {
                watchersByPath.put(
                        path,
                        new Watchers(
                                ids.size(), ids.stream().limit(MAX_SESSIONS).toList()));
            }
        });
        return new WatchList(watchersByPath, onChildren);
    }
}
