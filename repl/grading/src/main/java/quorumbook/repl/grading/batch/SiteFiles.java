package quorumbook.repl.grading.batch;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import quorumbook.repl.grading.gradebook.ClassGrades;
import quorumbook.repl.grading.gradebook.Entry;
import quorumbook.repl.grading.gradebook.GradebookFile;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.gradebook.MoodleWorksheet;
import quorumbook.repl.grading.gradebook.SiteGrades;
import quorumbook.repl.grading.imports.MoodleAssignment;
import quorumbook.repl.grading.report.FileName;
import quorumbook.repl.grading.roster.Person;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.rubric.Total;
import quorumbook.repl.grading.term.Term;

/**
 * Makes a course site's files: one file for each assignment, and {@code gradebook.csv} or {@code worksheet.csv} for the assignments that
 * this run exports. Every run rewrites all files, so their content does not depend on which command came last.
 */
record SiteFiles(ClassScores scores) {
    static final String WORKSHEET_ENDING = "-worksheet.csv";

    /** One file, with the exercises whose points it contains, and its folder in the grades folder. */
    record SiteFile(Kind kind, List<String> exercises, Path folder, GradebookFile file) {
        /** In order of preference: the first kind is the best to import. */
        enum Kind {
            WORKSHEET,
            WHOLE_RUN,
            ASSIGNMENT
        }

        Path path() {
            return folder.resolve(file.name());
        }
    }

    List<SiteFile> gradebooks(GradebookFormat format, Optional<Roster> roster) {
        Path folder = scores.request().out().resolve(format.name());
        SiteGrades onSite = scores.gradeClass().siteGrades();
        ClassGrades grades = new ClassGrades(entriesWithoutPrematureZeros(), roster);
        GradebookFormat.Exercises run = scores.exercisesForSites();
        List<SiteFile> files = new ArrayList<>();
        files.add(new SiteFile(
                SiteFile.Kind.WHOLE_RUN, run.current(), folder, format.file("gradebook", grades, run, onSite)));
        for (Total each : run.assignments()) {
            var assignmentExercises =
                    new GradebookFormat.Exercises(run.assigned(), each.exercises(), run.assignments());
            files.add(new SiteFile(
                    SiteFile.Kind.ASSIGNMENT,
                    each.exercises(),
                    folder,
                    format.file(fileName(each.exercises()), grades, assignmentExercises, onSite)));
        }
        return files;
    }

    List<SiteFile> worksheets() {
        ClassGrades grades = new ClassGrades(
                entriesWithoutPrematureZeros(), scores.gradeClass().roster());
        Map<String, Entry> rows = grades.entries().stream().collect(Collectors.toMap(Entry::key, entry -> entry));
        SiteSelection selection = scores.gradeClass().siteSelection();
        List<SiteFile> files = new ArrayList<>();
        for (MoodleAssignment moodleAssignment : assignmentsWithWorksheet()) {
            List<String> exercises = exercises(moodleAssignment);
            List<MoodleWorksheet.Line> lines = moodleAssignment.rows().values().stream()
                    .flatMap(row -> scores.gradeClass().person(row).map(person -> rows.get(person.key())).stream()
                            .map(entry ->
                                    new MoodleWorksheet.Line(row, entry, selection.isOverdue(row, entry, exercises))))
                    .toList();
            MoodleWorksheet worksheet = new MoodleWorksheet(
                    moodleAssignment.worksheet().orElseThrow(),
                    lines,
                    studentsMissingFromWorksheets(moodleAssignment, grades),
                    new Total(String.join("-", scores.request().term().namesOf(exercises)), exercises),
                    grades.max(exercises));
            files.add(new SiteFile(
                    SiteFile.Kind.WORKSHEET,
                    exercises,
                    scores.request().out().resolve(Exports.MOODLE),
                    worksheet.file(
                            fileName(moodleAssignment) + WORKSHEET_ENDING,
                            scores.gradeClass().siteGrades())));
        }
        return files;
    }

    private List<Entry> studentsMissingFromWorksheets(MoodleAssignment moodleAssignment, ClassGrades grades) {
        Set<String> listed = scores.gradeClass().work().moodleAssignments().stream()
                .filter(each -> each.exercises().equals(moodleAssignment.exercises()))
                .flatMap(each -> each.rows().values().stream())
                .flatMap(row -> scores.gradeClass().person(row).map(Person::key).stream())
                .collect(Collectors.toSet());
        return grades.entries().stream()
                .filter(each -> each.person().student().isPresent() && !listed.contains(each.key()))
                .toList();
    }

    /** The Moodle assignments that have graded exercises, sorted by the time at which their worksheet was downloaded. */
    List<MoodleAssignment> moodleWeeks() {
        return scores.gradeClass().work().moodleAssignments().stream()
                .filter(moodleAssignment -> !exercises(moodleAssignment).isEmpty())
                .sorted(Comparator.comparing(MoodleAssignment::worksheetSavedAt)
                        .thenComparing(
                                moodleAssignment -> moodleAssignment.exercises().toString()))
                .toList();
    }

    List<MoodleAssignment> assignmentsWithWorksheet() {
        return moodleWeeks().stream()
                .filter(moodleAssignment -> moodleAssignment
                        .worksheet()
                        .filter(each -> MoodleWorksheet.refusal(each).isEmpty())
                        .isPresent())
                .toList();
    }

    List<String> exercises(MoodleAssignment moodleAssignment) {
        boolean isWholeCourse = moodleAssignment.exercises().isEmpty()
                && scores.request().term().equals(Term.NONE);
        return scores.exercises().assigned().stream()
                .filter(id -> isWholeCourse || moodleAssignment.exercises().contains(id))
                .toList();
    }

    /** Adds "-groups" if Moodle has two assignments for the same exercises, because some students hand in as groups and others alone. */
    String fileName(MoodleAssignment moodleAssignment) {
        boolean isOneOfTwo = moodleWeeks().stream()
                        .filter(each -> each.exercises().equals(moodleAssignment.exercises()))
                        .count()
                > 1;
        return fileName(exercises(moodleAssignment)) + (isOneOfTwo && moodleAssignment.hasGroups() ? "-groups" : "");
    }

    /** Returns the name of an assignment's files, without their extension. */
    private String fileName(List<String> exercises) {
        String name = String.join("-", scores.request().term().namesOf(exercises));
        return Objects.requireNonNull(
                FileName.readable(List.of(name), each -> each).get(name));
    }

    /** Chooses the files to import for these exercises, so that no student's points are in two chosen files. */
    static List<SiteFile> covering(List<String> exercises, List<SiteFile> files) {
        Set<String> uncoveredExercises = new HashSet<>(exercises);
        List<SiteFile> chosen = new ArrayList<>();
        for (SiteFile each :
                files.stream().sorted(Comparator.comparing(SiteFile::kind)).toList()) {
            boolean hasOtherExercises =
                    each.kind() == SiteFile.Kind.WHOLE_RUN && !uncoveredExercises.containsAll(each.exercises());
            boolean isNeeded = !Collections.disjoint(
                    each.exercises(), each.kind() == SiteFile.Kind.WORKSHEET ? exercises : uncoveredExercises);
            // A file with several columns lacks the students who have points in only some, whereas the assignments' own
            // files have them.
            boolean hasBetterParts = each.kind() == SiteFile.Kind.WHOLE_RUN
                    && (!each.file().leftOut().isEmpty()
                            || each.file().exported().isEmpty())
                    && each.exercises().stream()
                            .allMatch(id -> files.stream()
                                    .anyMatch(part -> part.kind() == SiteFile.Kind.ASSIGNMENT
                                            && part.exercises().contains(id)));
            if (isNeeded && !hasOtherExercises && !hasBetterParts) {
                uncoveredExercises.removeAll(each.exercises());
                chosen.add(each);
            }
        }
        return chosen;
    }

    private List<Entry> entriesWithoutPrematureZeros() {
        SiteSelection selection = scores.gradeClass().siteSelection();
        return scores.grades().entries().stream()
                .map(entry -> entry.withAbsent(selection.unfinishedExercises(entry)))
                .toList();
    }
}
