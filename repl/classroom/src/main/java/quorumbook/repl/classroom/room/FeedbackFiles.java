package quorumbook.repl.classroom.room;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import quorumbook.repl.classroom.protocol.Feedback;
import quorumbook.repl.classroom.protocol.Json;
import quorumbook.repl.file.FileName;

/** The released grades, one file per assignment. {@code grade} writes them, and the classroom rereads a file when it has changed. */
public final class FeedbackFiles {
    private final Path root;
    private final Map<Path, Cached> cache = new HashMap<>();

    private record Cached(String stamp, Content content) {}

    public FeedbackFiles(Path root) {
        this.root = root;
    }

    /** One learner's grades. {@code workbooks} has the token hashes of the workbooks that formed the learner's row when it was graded. */
    public record LearnerGrades(List<String> workbooks, Feedback.GradedAssignment grades) {
        public static LearnerGrades to(ClassRow row, Feedback.GradedAssignment grades) {
            return new LearnerGrades(row.tokenHashes(), grades);
        }
    }

    record Content(List<LearnerGrades> learners) implements Json.Translatable {}

    public void release(String assignment, List<LearnerGrades> learners) throws IOException {
        Json.writeFile(file(assignment), new Content(learners));
    }

    /** Returns the released grades. Empty if nothing was released, or if the file is damaged, which the next release repairs. */
    public List<LearnerGrades> released(String assignment) {
        try {
            return Json.readFile(file(assignment), Content.class).learners();
        } catch (IOException missingOrDamaged) {
            return List.of();
        }
    }

    /** Whether the released feedback differs from {@code learners}, ignoring the details of the failures. */
    public boolean isOutdated(String assignment, List<LearnerGrades> learners) {
        try {
            return Files.exists(file(assignment))
                    && !withoutDetails(Json.readFile(file(assignment), Content.class)
                                    .learners())
                            .equals(withoutDetails(learners));
        } catch (IOException unreadable) {
            return true;
        }
    }

    private static List<LearnerGrades> withoutDetails(List<LearnerGrades> learners) {
        return learners.stream()
                .map(each -> new LearnerGrades(each.workbooks(), each.grades().withoutDetails()))
                .toList();
    }

    private Path file(String assignment) {
        return ClassFolder.feedback(root).resolve(FileName.of(assignment) + ".json");
    }

    private synchronized Content cached(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        String stamp = attributes.lastModifiedTime() + " " + attributes.size() + " " + attributes.fileKey();
        Cached entry = cache.get(file);
        if (entry == null || !entry.stamp().equals(stamp)) {
            entry = new Cached(stamp, Json.readFile(file, Content.class));
            cache.put(file, entry);
        }
        return entry.content();
    }

    /** Returns only grades that are based solely on this row's workbooks, so undoing a wrong merge hides the joint grades at once. */
    Feedback of(ClassRow row) throws IOException {
        List<Feedback.GradedAssignment> assignments = new ArrayList<>();
        for (String name : ClassFolder.names(ClassFolder.feedback(root))) {
            if (name.endsWith(".json") && !name.startsWith(".")) {
                cached(ClassFolder.feedback(root).resolve(name)).learners().stream()
                        .filter(each -> row.tokenHashes().containsAll(each.workbooks()))
                        .forEach(each -> assignments.add(each.grades()));
            }
        }
        assignments.sort(Comparator.comparing(Feedback.GradedAssignment::due));
        return new Feedback(assignments);
    }
}
