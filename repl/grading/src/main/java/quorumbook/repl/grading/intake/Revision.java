package quorumbook.repl.grading.intake;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** One version of a learner's answer to an exercise. A later version may have replaced it. */
public record Revision(String exercise, SubmittedAnswer.Text text, Arrival arrival) {

    /** Decodes a classroom's file like any other submission, so that it gives the same text. Empty if it is not an answer. */
    public static Optional<Revision> of(String exercise, byte[] file, Arrival arrival) {
        List<Item> items = List.of(new MemoryItem(exercise + ".jsh", file));
        List<String> exercises = List.of(exercise);
        return new AnswerChooser(Inventory.of(items, exercises, exercises), exercises)
                                .answers()
                                .get(exercise)
                        instanceof SubmittedAnswer.Text text
                ? Optional.of(new Revision(exercise, text, arrival))
                : Optional.empty();
    }

    /** The versions in one learner's uploads, the oldest first. Files that arrived at the same time are read as one submission. */
    static List<Revision> in(List<Upload> uploads, Function<List<Upload>, Intake> open) {
        Map<String, List<Upload>> handIns = uploads.stream()
                .collect(Collectors.groupingBy(
                        each -> each.siteUpload().arrival().time(), TreeMap::new, Collectors.toList()));
        List<Revision> revisions = new ArrayList<>();
        for (List<Upload> files : handIns.values()) {
            Arrival arrival = files.get(0).siteUpload().arrival();
            open.apply(files).exercises().forEach((exercise, handed) -> {
                if (handed instanceof SubmittedAnswer.Text text) {
                    revisions.add(new Revision(exercise, text, arrival));
                }
            });
        }
        return revisions;
    }
}
