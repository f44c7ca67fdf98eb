package quorumbook.repl.grading.batch;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.batch.SiteFiles.SiteFile;
import quorumbook.repl.grading.facts.NameList;
import quorumbook.repl.grading.facts.Question;
import quorumbook.repl.grading.gradebook.GradebookFile;

/**
 * Tells the teacher which exported files to import into a course site such as Moodle, and which warnings to read first.
 *
 * @param files all files for that site
 */
record SiteAdvice(ClassScores scores, List<SiteFile> files) {
    private static final int MAX_LISTED_FILES = 2;

    /** The instructions for importing this run's files, which are shown in every run. */
    List<String> steps() {
        List<SiteFile> covering = SiteFiles.covering(scores.exercisesOfRun(), files);
        List<SiteFile> current = covering.stream()
                .filter(each -> !each.file().exported().isEmpty())
                .toList();
        Stream<String> steps = current.size() <= MAX_LISTED_FILES
                ? current.stream().map(this::step).sorted()
                : Stream.of(Message.of(
                        current.get(0).kind() == SiteFile.Kind.WORKSHEET
                                ? "{0} has a file for each assignment. Upload a worksheet before its zip of feedback in {1}."
                                : "{0} has a file for each assignment. Import them one at a time.",
                        String.valueOf(current.get(0).path().getParent()),
                        scores.request().out().resolve(FeedbackZips.FOLDER)));
        return Stream.concat(steps, covering.stream().flatMap(each -> each.file().notes().stream()))
                .distinct()
                .toList();
    }

    /** The advice for a teacher who downloads the files from the marking page. */
    List<String> notes() {
        Stream<String> order = files.stream()
                .filter(each -> each.kind() == SiteFile.Kind.WORKSHEET)
                .map(any -> Message.of("Upload a worksheet before its zip of feedback."));
        return Stream.concat(order, currentFiles().stream().flatMap(each -> each.file().notes().stream()))
                .toList();
    }

    /** The worksheet must be uploaded before the feedback zip, which marks each student as changed, so that Moodle skips their grades. */
    private String step(SiteFile file) {

        if (file.kind() != SiteFile.Kind.WORKSHEET) {
            return Message.of("Import {0} in the site's gradebook.", file.path());
        }
        return FeedbackZips.of(file, scores.request().out())
                .map(zip -> Message.of("Upload {0} first, and then {1}.", file.path(), zip))
                .orElse(Message.of("Upload {0}.", file.path()));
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

    /** The files of this run's assignments, and of those whose points have changed. */
    List<SiteFile> currentFiles() {
        List<SiteFile> ofAssignments = filesOfAssignments();
        return SiteFiles.covering(
                Stream.concat(scores.exercisesOfRun().stream(), scores.changes().exercises().stream())
                        .toList(),
                ofAssignments);
    }

    /** The files whose names say which assignment they are for. Without assignments, it is the one gradebook. */
    List<SiteFile> filesOfAssignments() {
        boolean hasOthers = files.stream().anyMatch(each -> each.kind() != SiteFile.Kind.WHOLE_RUN);
        return files.stream()
                .filter(each -> !hasOthers || each.kind() != SiteFile.Kind.WHOLE_RUN)
                .toList();
    }

    /** The open questions about the site's assignments and grades. */
    List<Question> questions() {
        return SiteFiles.covering(scores.exercises().assigned(), files).stream()
                .flatMap(each -> each.file().questions().stream())
                .toList();
    }

    /** Returns sentences that name the files with the new points of these exercises. */
    List<String> describeChanges(List<String> exercises) {
        List<SiteFile> coveringFiles = SiteFiles.covering(exercises, files);
        List<String> lines = new ArrayList<>();
        coveringFiles.stream()
                .filter(each -> !each.file().exported().isEmpty())
                .forEach(each ->
                        lines.add(Message.of("Points of {0} have changed. {1}", names(each.exercises()), step(each))));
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
                .flatMap(each -> Stream.concat(each.file().warnings().stream(), leftOutWarning(each.file()).stream())
                        .map(warning -> Texts.of("{0}: {1}", each.path(), warning)))
                .toList();
    }

    private static Optional<String> leftOutWarning(GradebookFile file) {
        return Optional.of(file.leftOut())
                .filter(names -> !names.isEmpty())
                .map(names -> Message.of(
                        "These students have points for only some of its columns, and no row, because an empty cell would erase a grade: {0}.",
                        NameList.of(names)));
    }

    /** The warnings of all files, including those that this run does not ask the teacher to import. */
    List<String> allWarnings() {
        return warningsOf(files);
    }

    private String names(List<String> exercises) {
        return NameList.of(scores.request().term().namesOf(exercises));
    }
}
