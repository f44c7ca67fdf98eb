package quorumbook.repl.grading.batch;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.batch.SiteFiles.SiteFile;

/**
 * Tells the teacher which exported files to import into a course site such as Moodle, and which warnings to read first.
 *
 * @param files all files that were written for that site
 */
record SiteAdvice(ClassScores scores, List<SiteFile> files) {
    private static final int MAX_LISTED_FILES = 2;

    /** The instructions for importing this run's files, which are shown in every run. */
    List<String> steps() {
        List<SiteFile> current = SiteFiles.covering(scores.exercisesOfRun(), files);
        Stream<String> steps = current.size() <= MAX_LISTED_FILES
                ? current.stream().map(this::step).sorted()
                : Stream.of(Message.of(
                        "{0} has a file for each assignment. Upload a worksheet before its zip of feedback in {1}.",
                        String.valueOf(current.get(0).path().getParent()),
                        scores.request().out().resolve(FeedbackZips.FOLDER)));
        return Stream.concat(steps, current.stream().flatMap(each -> each.written().notes().stream()))
                .distinct()
                .toList();
    }

    /** The worksheet must be uploaded before the feedback zip, which marks each student as changed, so that Moodle skips their grades. */
    private String step(SiteFile file) {

        if (file.kind() != SiteFile.Kind.WORKSHEET) {
            return Message.of("Import {0} in the site's gradebook.", file.path());
        }
        String name = String.valueOf(file.path().getFileName()).replace(SiteFiles.WORKSHEET_ENDING, "");
        Path zip = FeedbackZips.path(scores.request().out(), name);
        return Files.exists(zip)
                ? Message.of("Upload {0} first, and then {1}.", file.path(), zip)
                : Message.of("Upload {0}.", file.path());
    }

    /** The warnings about the files to import, and about the files of other assignments whose points have changed. */
    List<String> warnings() {
        List<SiteFile> current = SiteFiles.covering(scores.exercisesOfRun(), files);
        Set<String> covered =
                current.stream().flatMap(each -> each.exercises().stream()).collect(Collectors.toSet());
        List<String> warnings = new ArrayList<>(warningsOf(current));
        List<String> uncovered = scores.exercisesOfRun().stream()
                .filter(id -> !covered.contains(id))
                .toList();
        if (!uncovered.isEmpty()) {
            warnings.add(
                    Message.of("There is no file for {0}. Run grade with its grading worksheet.", names(uncovered)));
        }
        warnings.addAll(describeOtherChangedAssignments());
        return warnings;
    }

    List<String> describeOtherChangedAssignments() {
        return describeChanges(scores.changes().exercises().stream()
                .filter(id -> !scores.exercisesOfRun().contains(id))
                .toList());
    }

    /** The files of the assignments whose points have changed. */
    List<Path> changedFiles() {
        return SiteFiles.covering(scores.changes().exercises(), files).stream()
                .filter(each -> each.kind() != SiteFile.Kind.WHOLE_RUN)
                .map(SiteFile::path)
                .toList();
    }

    /** Returns sentences that name the files with the new points of these exercises. */
    List<String> describeChanges(List<String> exercises) {
        List<SiteFile> coveringFiles = SiteFiles.covering(exercises, files);
        List<String> lines = new ArrayList<>();
        coveringFiles.forEach(
                each -> lines.add(Message.of("Points of {0} have changed. {1}", names(each.exercises()), step(each))));
        if (coveringFiles.stream().anyMatch(each -> each.kind() == SiteFile.Kind.WORKSHEET)) {
            lines.add(
                    Message.of(
                            "If Moodle has that week's grades already, let the upload update records that were modified more recently."));
        }
        lines.addAll(warningsOf(coveringFiles));
        List<String> uncoveredExercises = exercises.stream()
                .filter(id -> coveringFiles.stream()
                        .noneMatch(each -> each.exercises().contains(id)))
                .toList();
        if (!uncoveredExercises.isEmpty()) {
            lines.add(Message.of(
                    "Points of {0} have changed. To export them, run grade without a download; for Moodle, add their worksheet.",
                    names(uncoveredExercises)));
        }
        return lines;
    }

    private static List<String> warningsOf(List<SiteFile> selectedFiles) {
        return selectedFiles.stream()
                .flatMap(each ->
                        each.written().warnings().stream().map(warning -> Texts.of("{0}: {1}", each.path(), warning)))
                .toList();
    }

    /** The warnings of all files, including those that this run does not ask the teacher to import. */
    List<String> allWarnings() {
        return warningsOf(files);
    }

    private String names(List<String> exercises) {
        return Remarks.joinAbbreviated(
                ImportList.names(exercises, scores.request().term()));
    }
}
