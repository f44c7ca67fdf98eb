package quorumbook.repl.grading.gradebook;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.repl.grading.facts.Fact;
import quorumbook.repl.grading.facts.Question;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.roster.Column;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.roster.Student;

/**
 * Writes the file for Canvas's gradebook import ({@code lib/gradebook_importer.rb}), which requires these first columns in this order.
 * Canvas finds a student by ID, else by SIS id, else by login, and otherwise takes the first student of that name. So every row must have
 * an id.
 */
final class CanvasCsv implements GradebookFormat {
    private static final List<String> STUDENT = List.of("Student", "ID", "SIS User ID", "SIS Login ID", "Section");

    private static final String POINTS = "Points Possible";

    @Override
    public String name() {
        return "canvas";
    }

    @Override
    public Optional<String> refusal(Optional<Roster> roster, Collection<Identity> learners) {
        boolean hasIds = learners.stream().anyMatch(learner -> learner.site() == Identity.Site.CANVAS)
                || roster.stream()
                        .flatMap(each -> each.students().stream())
                        .anyMatch(student -> !(student.canvasId() + student.number() + login(student)).isEmpty());
        return hasIds
                ? Optional.empty()
                : Optional.of(
                        "--format canvas needs the students' ids. Grade Canvas's download of submissions, or give Canvas's"
                                + " gradebook export with --roster FILE.");
    }

    @Override
    public GradebookFile file(String name, ClassGrades grades, Exercises exercises, SiteGrades onSite) {
        List<Fact<CanvasColumn>> found = exercises.siteColumns().stream()
                .map(each -> CanvasColumn.of(each, grades, onSite.questions()))
                .toList();
        List<Question> questions = found.stream()
                .flatMap(each -> each.questions().stream())
                .collect(Collectors.toCollection(ArrayList::new));
        List<CanvasColumn> columns = questions.isEmpty()
                ? found.stream().flatMap(each -> each.value().stream()).toList()
                : List.of();

        List<List<String>> rows = new ArrayList<>();
        rows.add(SiteCsv.row(STUDENT, columns, CanvasColumn::heading));
        rows.add(SiteCsv.row(
                List.of(POINTS, "", "", "", ""), columns, each -> each.maximum().toPlainString()));
        List<Entry> written = new ArrayList<>();
        List<String> namesWithoutId = new ArrayList<>();
        List<String> leftOut = new ArrayList<>();
        for (Entry entry : grades.entries()) {
            List<String> cells = new ArrayList<>();
            columns.forEach(each -> each.grade(entry, onSite, questions)
                    .map(BigDecimal::toPlainString)
                    .ifPresent(cells::add));
            // Canvas does not change the grades of a student who has no row, whereas an empty cell erases a grade.
            if (cells.isEmpty()) {
                continue;
            }
            // A learner who is not matched to the roster could be a student who already has a row, and Canvas would
            // overwrite the earlier row.
            if (grades.isUnmatched(entry) || String.join("", ids(entry)).isEmpty()) {
                namesWithoutId.add(entry.name());
            } else if (cells.size() < columns.size()) {
                leftOut.add(entry.name());
            } else {
                written.add(entry);
                rows.add(SiteCsv.row(studentCells(entry), cells, each -> each));
            }
        }

        List<String> notes = new ArrayList<>();
        columns.forEach(each -> each.noteOnScaling().ifPresent(notes::add));
        SiteCsv.noteOnLatePenalties(written, exercises.current()).ifPresent(notes::add);
        SiteCsv.noteOnMissingUploads(grades.entries().stream()
                        .filter(entry -> !columns.isEmpty() && SiteCsv.hasNoUpload(entry, exercises.current()))
                        .filter(entry -> columns.stream()
                                .allMatch(each -> onSite.needsZero(each.total(), entry, each.valueInCanvas(entry)))))
                .ifPresent(notes::add);
        return new GradebookFile(
                name + ".csv",
                SiteCsv.bytes(rows),
                notes,
                SiteCsv.warningOnMissingIds(namesWithoutId),
                questions,
                written.stream().map(Entry::key).collect(Collectors.toSet()),
                leftOut);
    }

    private static List<String> ids(Entry entry) {
        return List.of(
                entry.canvasId(),
                entry.student().map(Student::number).orElse(""),
                entry.student().map(CanvasCsv::login).orElse(""));
    }

    private static List<String> studentCells(Entry entry) {
        List<String> cells = new ArrayList<>(ids(entry));
        // Canvas treats any row with "Points Possible" in its first cell as the row of maximum points, even if it is a
        // student's name.
        cells.add(0, SiteCsv.name(entry).replace(POINTS, "points possible"));
        cells.add(entry.student().map(student -> student.cell(Column.SECTION)).orElse(""));
        return cells;
    }

    private static String login(Student student) {
        return student.login().isEmpty() ? student.email() : student.login();
    }
}
