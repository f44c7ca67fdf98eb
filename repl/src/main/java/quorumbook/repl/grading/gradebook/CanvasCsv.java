package quorumbook.repl.grading.gradebook;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.roster.Column;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.roster.Student;
import quorumbook.repl.grading.rubric.Total;

/**
 * The file for Canvas's gradebook import ({@code lib/gradebook_importer.rb}). It wants these first columns in this order, and finds a
 * student by ID, else by SIS id, else by login. Failing those it takes the first student of that name, so no row is without an id.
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
    public Written write(Path folder, ClassGrades grades, Exercises exercises) throws IOException {
        List<String> current = exercises.current();
        List<Total> columns = exercises.siteColumns();
        List<List<String>> rows = new ArrayList<>();
        rows.add(SiteCsv.header(STUDENT, columns));
        rows.add(SiteCsv.row(
                List.of(POINTS, "", "", "", ""),
                columns,
                some -> grades.max(some).toPlainString()));
        List<Entry> written = new ArrayList<>();
        List<Entry> leftOut = new ArrayList<>();
        for (Entry entry : grades.entries()) {
            String number = entry.student().map(Student::number).orElse("");
            String login = entry.student().map(CanvasCsv::login).orElse("");
            // An unmatched learner could be a student who has a row already, and the later row would win.
            if (grades.isUnmatched(entry) || (entry.canvasId() + number + login).isEmpty()) {
                leftOut.add(entry);
                continue;
            }
            written.add(entry);
            // Canvas takes any row with these words in its first cell for the points possible.
            String name = SiteCsv.name(entry).replace(POINTS, "points possible");
            String section =
                    entry.student().map(student -> student.cell(Column.SECTION)).orElse("");
            rows.add(SiteCsv.row(
                    List.of(name, entry.canvasId(), number, login, section),
                    columns,
                    some -> SiteCsv.number(entry.pointsForASite(some))));
        }
        return new Written(
                SiteCsv.write(folder.resolve("gradebook.csv"), rows), SiteCsv.notes(written, leftOut, current));
    }

    private static String login(Student student) {
        return student.login().isEmpty() ? student.email() : student.login();
    }
}
