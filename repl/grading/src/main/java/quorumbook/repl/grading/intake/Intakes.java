package quorumbook.repl.grading.intake;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.labs.kit.Project;
import quorumbook.labs.text.Texts;
import quorumbook.repl.course.Book;

/**
 * What a class handed in.
 *
 * @param learners one for each submission, no two with the same name, in an order that depends on nothing but their paths
 * @param remarks sentences for the teacher on what is no submission
 * @param keys the learner's key by the real path of each submission
 */
public record Intakes(List<Intake> learners, List<String> remarks, Map<Path, String> keys) {
    public Intakes {
        learners = List.copyOf(learners);
        remarks = List.copyOf(remarks);
    }

    /**
     * Opens what {@code grade} was given: submissions, folders of submissions, and downloads of course sites.
     *
     * @param exercises what is taken out of each submission
     * @param known all exercises there are: by their names a submission is told from a class, whatever is taken out of it
     * @throws IllegalArgumentException if one of the paths is not there: a sentence that names it
     */
    public static Intakes of(
            List<Path> submissions, Collection<String> exercises, Collection<String> known, Earlier earlier) {
        return new Submitters(exercises, known, earlier).open(submissions, false);
    }

    /** Whether it is a course site's download, packed or not. */
    public static boolean isDownload(Path path) {
        return Submitters.isDownload(path);
    }

    /** The same where each path is one submission, whatever it looks like. */
    public static Intakes ofOneEach(
            List<Path> submissions, Collection<String> exercises, Collection<String> known, Earlier earlier) {
        return new Submitters(exercises, known, earlier).open(submissions, true);
    }

    /** The paths of the files in one learner's submission, also of those inside its archives. */
    public static List<String> fileNames(Path submission, Collection<String> known) throws IOException {
        return Inventory.of(List.of(DiskItem.given(submission)), known, List.of())
                .allNames();
    }

    /** What submissions for this book can be named after: its exercises, and its projects. */
    public static List<String> knownIn(Book book) {
        return book.syllabus().lessons().stream()
                .flatMap(id -> book.lab(id).stream())
                .flatMap(lab -> Stream.concat(
                        Stream.of(lab.id().toString()),
                        Project.containing(lab).map(project -> project.id() + AnswerName.ALL_STAGES).stream()))
                .distinct()
                .toList();
    }

    /** The sentences on all of it, each with the learner whom it is about. Those on what cannot be graded come first. */
    public List<String> allRemarks() {
        return Stream.concat(
                        remarks.stream(),
                        learners.stream()
                                .sorted(Comparator.comparing(each -> !each.needsAPerson()))
                                .flatMap(each -> each.remarks().stream()
                                        .map(remark -> Texts.of("{0}: {1}", each.learner(), remark))))
                .toList();
    }

    /** The one of these exercises that a single file is named after. */
    public static Optional<String> exerciseNamedBy(Path file, List<String> exercises) {
        String folder =
                String.valueOf(file.toAbsolutePath().resolve("..").normalize().getFileName());
        return AnswerName.of(String.valueOf(file.getFileName()), folder, exercises)
                .exercise();
    }
}
