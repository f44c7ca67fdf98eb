package quorumbook.labs.history.invariant;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.History;
import quorumbook.labs.history.Invariant;
import quorumbook.labs.history.Judgement;
import quorumbook.labs.history.Operation;
import quorumbook.labs.history.Operations;
import quorumbook.labs.history.Request;
import quorumbook.labs.text.Texts;

/**
 * No acknowledged write at or below {@code root} is lost. In the last read of the tree, each persistent znode must have the data of a write
 * that could be its last write, which means that no acknowledged write began after that write had ended. This is valid only if the history
 * records all writes to these znodes.
 *
 * @param least how many writes must have been acknowledged before that read
 * @deprecated no exercise uses it; write the check as a {@code Judge} of the kit
 */
@Deprecated
public record NoAcknowledgedWriteLost(String root, int least) implements Invariant {
    public NoAcknowledgedWriteLost {
        minimum(least);
    }

    private static MinimumEvidence minimum(int least) {
        return new MinimumEvidence(least, "acknowledged writes");
    }

    @Override
    public Judgement look(History history) {
        Optional<TreeRead> treeRead = TreeRead.last(history, root);
        if (treeRead.isEmpty()) {
            return new Judgement.CannotTell(Texts.of("nobody looked at {0} afterwards", root));
        }
        Map<String, List<Operation>> writes = new TreeMap<>();
        Operations.of(history).all().stream()
                .filter(write -> write.request().writesTree() && isWithin(path(write), root))
                .filter(write -> write.mayHaveHappened()
                        && write.invoked() < treeRead.get().index())
                .forEach(write -> writes.computeIfAbsent(path(write), path -> new ArrayList<>())
                        .add(write));
        return judge(treeRead.get(), writes);
    }

    private Judgement judge(TreeRead treeRead, Map<String, List<Operation>> writes) {
        int acknowledged = 0;
        List<String> lost = new ArrayList<>();
        List<Integer> eventIndices = new ArrayList<>();
        for (Map.Entry<String, List<Operation>> each : writes.entrySet()) {
            List<Operation> acknowledgedBeforeRead = each.getValue().stream()
                    .filter(treeRead::beganAfterAcknowledgementOf)
                    .toList();
            acknowledged += acknowledgedBeforeRead.size();
            Optional<String> found = treeRead.data(each.getKey());
            boolean explained = acknowledgedBeforeRead.isEmpty()
                    || each.getValue().stream()
                            .filter(write -> acknowledgedBeforeRead.stream().noneMatch(write::precedes))
                            .anyMatch(write -> dataAfter(write).equals(found));
            if (!explained) {
                Operation last = acknowledgedBeforeRead.get(acknowledgedBeforeRead.size() - 1);
                lost.add(Texts.of(
                        "{0} was acknowledged, found: {1}",
                        last.request(), found.map(data -> "'" + data + "'").orElse("no such znode")));
                eventIndices.addAll(List.of(last.ended(), treeRead.index()));
            }
        }
        if (!lost.isEmpty()) {
            return new Judgement.Broken(
                    Texts.of("every acknowledged write below {0}", root),
                    MinimumEvidence.summarize(lost),
                    eventIndices);
        }
        int acknowledgedTotal = acknowledged;
        return minimum(least)
                .cannotTellIfBelow(acknowledgedTotal)
                .orElseGet(() -> new Judgement.Holds(
                        Texts.of("all {0} acknowledged writes below {1} are there", acknowledgedTotal, root)));
    }

    /** The znode's data after the write, or empty if the write deleted the znode. */
    private static Optional<String> dataAfter(Operation write) {
        return write.request().what() == Request.What.DELETE
                ? Optional.empty()
                : Optional.of(write.request().value().orElse(""));
    }

    /** The path that was written. For a sequential znode, only the reply has the real path. */
    private static String path(Operation write) {
        return write.request().what() == Request.What.CREATE
                ? write.answer().orElse(write.request().target())
                : write.request().target();
    }

    private static boolean isWithin(String path, String root) {
        return path.equals(root) || root.equals("/") || path.startsWith(root + "/");
    }

    /** The last read of the tree, with the index of its event. */
    private record TreeRead(Event.TreeSeen tree, int index, History history) {
        static Optional<TreeRead> last(History history, String root) {
            for (int index = history.events().size() - 1; index >= 0; index--) {
                if (history.events().get(index) instanceof Event.TreeSeen tree && isWithin(root, tree.root())) {
                    return Optional.of(new TreeRead(tree, index, history));
                }
            }
            return Optional.empty();
        }

        Optional<String> data(String path) {
            return tree.znodes().stream()
                    .filter(znode -> znode.path().equals(path))
                    .map(znode -> znode.data())
                    .findFirst();
        }

        boolean beganAfterAcknowledgementOf(Operation write) {
            return write.isOk()
                    && write.ended() < index
                    && !history.events().get(write.ended()).at().isAfter(tree.at());
        }
    }
}
