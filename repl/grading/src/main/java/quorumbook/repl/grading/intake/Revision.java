package quorumbook.repl.grading.intake;

import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** One version of a learner's answer to an exercise. A later version may have replaced it. */
public record Revision(String exercise, Handed.Text text, Arrival arrival) {

    /** Decodes a classroom's file like any other submission, so that it gives the same text. Empty if it is not an answer. */
    public static Optional<Revision> of(String exercise, byte[] file, Arrival arrival) {
        List<Item> items = new ArrayList<>();
        Tar.visit(exercise + ".jsh", Item.Kind.FILE, new ByteArrayInputStream(file), (path, item) -> items.add(item));
        List<String> only = List.of(exercise);
        return new AnswerChooser(Inventory.of(items, only, only), only).handed().get(exercise)
                        instanceof Handed.Text text
                ? Optional.of(new Revision(exercise, text, arrival))
                : Optional.empty();
    }

    /** The versions in one learner's uploads, the oldest first. Files that arrived at the same time are read as one submission. */
    static List<Revision> in(List<Upload> uploads, Function<List<Upload>, Intake> open) {
        Map<String, List<Upload>> handIns = uploads.stream()
                .collect(
                        Collectors.groupingBy(each -> each.sent().arrival().time(), TreeMap::new, Collectors.toList()));
        List<Revision> revisions = new ArrayList<>();
        for (List<Upload> files : handIns.values()) {
            Arrival arrival = files.get(0).sent().arrival();
            open.apply(files).exercises().forEach((exercise, handed) -> {
                if (handed instanceof Handed.Text text) {
                    revisions.add(new Revision(exercise, text, arrival));
                }
            });
        }
        return revisions;
    }
}
