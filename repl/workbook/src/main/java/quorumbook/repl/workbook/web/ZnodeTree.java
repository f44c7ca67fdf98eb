package quorumbook.repl.workbook.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.observe.StoredTree;
import quorumbook.labs.text.Texts;

/**
 * The part of a znode tree that is drawn.
 *
 * @param source where it was read, or why it could not be
 * @param rows parents before their children
 */
record ZnodeTree(String source, List<Row> rows) {
    static final int MAX_ROWS = 120;
    static final int MAX_CHILDREN = 25;
    private static final int MAX_PATH_LENGTH = 300;
    /** The children of this znode are not drawn, because ZooKeeper's own znodes would use rows that the learner's znodes need. */
    static final String SYSTEM = "/zookeeper";

    /** @param hiddenChildren how many of its children have no row */
    record Row(String path, int depth, StoredTree.Entry znode, int hiddenChildren) {}

    static ZnodeTree unavailable(String why) {
        return new ZnodeTree(why, List.of());
    }

    static ZnodeTree of(String source, SortedMap<String, StoredTree.Entry> znodes) {
        Map<String, List<String>> children = znodes.keySet().stream()
                .filter(path -> !path.equals("/") && !path.startsWith(SYSTEM + "/"))
                .collect(Collectors.groupingBy(path -> path.substring(0, Math.max(1, path.lastIndexOf('/')))));
        List<Row> rows = new ArrayList<>();
        add("/", 0, znodes, children, rows);
        return new ZnodeTree(source, List.copyOf(rows));
    }

    private static void add(
            String path,
            int depth,
            Map<String, StoredTree.Entry> znodes,
            Map<String, List<String>> children,
            List<Row> rows) {
        StoredTree.Entry znode = Objects.requireNonNull(znodes.get(path));
        List<String> below = children.getOrDefault(path, List.of());
        int index = rows.size();
        rows.add(new Row(path, depth, znode, 0));
        int shown = 0;
        for (String child : below) {
            if (shown < MAX_CHILDREN && rows.size() < MAX_ROWS && child.length() <= MAX_PATH_LENGTH) {
                add(child, depth + 1, znodes, children, rows);
                shown++;
            }
        }
        rows.set(index, new Row(path, depth, znode, below.size() - shown));
    }

    /** Captions for the znodes that were created, deleted or changed between two complete trees. */
    static List<Caption> changes(Map<String, StoredTree.Entry> before, Map<String, StoredTree.Entry> after) {
        List<String> changed = after.keySet().stream()
                .filter(path -> before.containsKey(path) && !Objects.equals(before.get(path), after.get(path)))
                .toList();
        // Count the writes by the versions, because several can happen between two reads.
        int writes = changed.stream()
                .mapToInt(path -> Objects.requireNonNull(after.get(path)).version()
                        - Objects.requireNonNull(before.get(path)).version())
                .min()
                .orElse(1);
        return Stream.of(
                        caption(Texts.of("created"), after.keySet().stream().filter(path -> !before.containsKey(path))),
                        caption(Texts.of("deleted"), before.keySet().stream().filter(path -> !after.containsKey(path))),
                        caption(Texts.of("changed"), changed.stream()).map(once -> once.plus(Math.max(0, writes - 1))))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Caption> caption(String verb, Stream<String> paths) {
        List<String> all = paths.filter(path -> !path.startsWith(SYSTEM + "/")).toList();
        String others = all.size() > 1 ? Texts.of(" and {0} more", all.size() - 1) : "";
        return all.stream()
                .findFirst()
                .map(first -> new Caption(Caption.Kind.DATA, Texts.of("{0}{1} {2}", first, others, verb)));
    }
}
