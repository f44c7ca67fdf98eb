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
import quorumbook.repl.course.CourseContent;

/**
 * The submissions of a class, as they were read from their files.
 *
 * @param learners the submissions, in an order that depends only on their paths; each has a distinct key, which identifies its learner
 * @param remarks sentences for the teacher about files that are not submissions
 * @param keys maps the real path of each submission to its learner's key
 */
public record Intakes(List<Intake> learners, List<String> remarks, Map<Path, String> keys) {
    public Intakes {
        learners = List.copyOf(learners);
        remarks = List.copyOf(remarks);
    }

    /**
     * Reads the paths that {@code grade} was given: submissions, folders of submissions, and downloads of course sites.
     *
     * @param exercises the exercises whose answers are read
     * @param knownExercises all exercises. Their names distinguish one learner's folder from a class's, whichever exercises are read.
     * @throws IllegalArgumentException if one of the paths does not exist; the message names it
     */
    public static Intakes of(
            List<Path> submissions,
            Collection<String> exercises,
            Collection<String> knownExercises,
            KnownLearners knownLearners) {
        return new SubmissionFinder(exercises, knownExercises, knownLearners).open(submissions, false);
    }

    /**
     * Empty unless the path is a course site's download, as a folder or an archive. The title is an empty text if the site gives none.
     *
     * @throws IllegalArgumentException for a zip that cannot be opened, since it is not known whether it is a class's or a learner's
     */
    public static Optional<String> downloadTitle(Path path) {
        return SubmissionFinder.downloadTitle(path);
    }

    /** Like {@link #of}, but treats each path as one submission, whatever it contains. */
    public static Intakes ofSingleSubmissions(
            List<Path> submissions,
            Collection<String> exercises,
            Collection<String> knownExercises,
            KnownLearners knownLearners) {
        return new SubmissionFinder(exercises, knownExercises, knownLearners).open(submissions, true);
    }

    /** The paths of all files in one learner's submission, including the files inside archives. */
    public static List<String> fileNames(Path submission, Collection<String> knownExercises) throws IOException {
        return Inventory.of(List.of(DiskItem.fromCommandLine(submission)), knownExercises, List.of())
                .allNames();
    }

    /** The ids after which a submitted file can be named: those of the course's exercises and projects. */
    public static List<String> knownExercisesIn(CourseContent content) {
        return content.syllabus().lessons().stream()
                .flatMap(id -> content.lab(id).stream())
                .flatMap(lab -> Stream.concat(
                        Stream.of(lab.id().toString()),
                        Project.containing(lab).map(project -> project.id() + AnswerName.ALL_STAGES).stream()))
                .distinct()
                .toList();
    }

    /** The general remarks, then each learner's remarks with the learner's key. Learners with ungradable work come first. */
    public List<String> allRemarks() {
        return Stream.concat(
                        remarks.stream(),
                        learners.stream()
                                .sorted(Comparator.comparing(each -> !each.hasUngradableAnswer()))
                                .flatMap(each -> each.remarks().stream()
                                        .map(remark -> Texts.of("{0}: {1}", each.learner(), remark))))
                .toList();
    }

    /** The exercise that the file is named after; empty if it is not one of {@code exercises}. */
    public static Optional<String> exerciseNamedBy(Path file, List<String> exercises) {
        String folder =
                String.valueOf(file.toAbsolutePath().resolve("..").normalize().getFileName());
        return AnswerName.of(String.valueOf(file.getFileName()), folder, exercises)
                .exercise();
    }
}
