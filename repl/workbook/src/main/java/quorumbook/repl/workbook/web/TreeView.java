package quorumbook.repl.workbook.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import quorumbook.labs.observe.StoredTree;
import quorumbook.labs.text.Texts;

/**
 * The znode tree on the live page, with each znode's kind, ACL and watches.
 *
 * @param watchAge empty if no watch is shown
 * @param notes sentences on where the tree was read, and on watches whose znodes are not shown
 */
public record TreeView(Age age, Optional<Age> watchAge, List<Line> lines, List<String> notes) {
    private static final int MAX_NAME = 48;
    private static final int MAX_OTHER_WATCHES = 5;

    /** One znode. A text is empty if it does not apply. {@code more} describes the children that are not shown. */
    public record Line(
            int depth,
            String name,
            String data,
            String version,
            String kind,
            String acl,
            String watchers,
            String more) {}

    static TreeView of(ClusterState state, Ages ages, Set<Long> learnerSessions) {
        ZnodeTree tree = state.tree()
                .map(Seen::value)
                .orElse(ZnodeTree.unavailable("The tree is drawn while the page is open and a server leads."));
        WatchList watches = state.watches().map(Seen::value).orElse(new WatchList(Map.of(), 0));
        Map<String, WatchList.Watchers> watchesWithoutRow = new TreeMap<>(watches.sessions());
        List<Line> lines = new ArrayList<>();
        for (ZnodeTree.Row row : tree.rows()) {
            lines.add(line(row, Optional.ofNullable(watchesWithoutRow.remove(row.path())), learnerSessions));
        }
        List<String> notes = new ArrayList<>();
        watchesWithoutRow.entrySet().stream()
                .limit(MAX_OTHER_WATCHES)
                .forEach(watch -> notes.add(Texts.of(
                        "{0} is not in this tree, and is {1}.",
                        DisplayText.of(watch.getKey(), 2 * MAX_NAME), watchers(watch.getValue(), learnerSessions))));
        if (watchesWithoutRow.size() > MAX_OTHER_WATCHES) {
            notes.add(Texts.of(
                    "Further watched paths that are not shown: {0}", watchesWithoutRow.size() - MAX_OTHER_WATCHES));
        }
        if (watches.onChildren() > 0) {
            notes.add(Texts.of(
                    "{0}. ZooKeeper does not report on which znodes.",
                    DisplayText.count(watches.onChildren(), "{0} child watch", "{0} child watches")));
        }
        if (state.showsZxids() || lines.isEmpty()) {
            notes.add(tree.source());
        }
        boolean hasWatches = !watches.sessions().isEmpty() || watches.onChildren() > 0;
        return new TreeView(
                ages.of(state.tree()),
                hasWatches ? Optional.of(ages.of(state.watches())) : Optional.empty(),
                lines,
                notes);
    }

    private static Line line(ZnodeTree.Row row, Optional<WatchList.Watchers> watchers, Set<Long> learnerSessions) {
        StoredTree.Entry znode = row.znode();
        String path = row.path();
        return new Line(
                row.depth(),
                path.equals("/") ? path : DisplayText.of(path.substring(path.lastIndexOf('/') + 1), MAX_NAME),
                DisplayText.of(znode.preview(), StoredTree.PREVIEW_BYTES)
                        + (znode.size() > StoredTree.PREVIEW_BYTES ? Texts.of("… ({0} bytes)", znode.size()) : ""),
                znode.version() > 0 ? Texts.of("version {0}", znode.version()) : "",
                znode.owner() == 0
                        ? znode.kind()
                        : Texts.of("ephemeral, owner {0}", session(znode.owner(), learnerSessions)),
                DisplayText.of(znode.acl(), 2 * MAX_NAME),
                watchers.map(each -> watchers(each, learnerSessions)).orElse(""),
                leftOut(row));
    }

    private static String leftOut(ZnodeTree.Row row) {
        if (row.path().equals(ZnodeTree.SYSTEM)) {
            return Texts.of("built in, contents not shown");
        }
        return row.hiddenChildren() == 0
                ? ""
                : Texts.of("{0} not shown", DisplayText.count(row.hiddenChildren(), "{0} child", "{0} children"));
    }

    private static String watchers(WatchList.Watchers watchers, Set<Long> learnerSessions) {
        int others = watchers.count() - watchers.firstSessionIds().size();
        return Texts.of(
                "watched by {0}{1}",
                watchers.firstSessionIds().stream()
                        .map(id -> session(id, learnerSessions))
                        .collect(Texts.joining(", ")),
                others > 0 ? Texts.of(" and {0} more", others) : "");
    }

    private static String session(long id, Set<Long> learnerSessions) {
        return Texts.of(learnerSessions.contains(id) ? "0x{0} (you)" : "0x{0}", Long.toHexString(id));
    }
}
