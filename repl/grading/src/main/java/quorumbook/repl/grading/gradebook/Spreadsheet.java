package quorumbook.repl.grading.gradebook;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import quorumbook.repl.grading.format.CleanText;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.roster.Student;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.rubric.Total;

/** Writes the gradebook for Excel and LibreOffice. Names and ids are text cells, so 007123 keeps its zeros and =A1 is not a formula. */
final class Spreadsheet implements GradebookFormat {
    private static final List<String> IDENTITY_HEADINGS = List.of("Name", "Student ID", "Login or email", "Key");
    private static final int LONGEST_CELL = 30_000;
    private static final int TEXT_COLUMN_WIDTH = 26;

    @Override
    public String name() {
        return "xlsx";
    }

    @Override
    public Optional<String> refusal(Optional<Roster> roster, Collection<Identity> learners) {
        return Optional.empty();
    }

    @Override
    public boolean isForCourseSite() {
        return false;
    }

    @Override
    public GradebookFile file(String name, ClassGrades grades, Exercises exercises, SiteGrades onSite) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "Quorumbook", null)) {
            Worksheet sheet = workbook.newWorksheet("Grades");
            List<String> assigned = exercises.assigned();
            header(
                    sheet,
                    Stream.concat(
                                    assigned.stream(),
                                    exercises.assignments().stream()
                                            .map(each -> each.name() + " (of "
                                                    + Score.plain(grades.max(each.exercises())) + ")"))
                            .toList());
            BigDecimal max = grades.max(assigned);
            int row = 1;
            for (Entry entry : grades.entries()) {
                int column = 0;
                for (String cell : identityCells(entry)) {
                    text(sheet, row, column++, cell);
                }
                for (String exercise : assigned) {
                    number(sheet, row, column++, entry.points(List.of(exercise)));
                }
                for (Total assignment : exercises.assignments()) {
                    number(sheet, row, column++, entry.points(assignment.exercises()));
                }
                number(sheet, row, column++, entry.points(assigned));
                number(sheet, row, column++, Optional.of(max));
                text(sheet, row++, column, note(entry, grades, assigned));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("Writing to memory has failed.", e);
        }
        return new GradebookFile(
                name + ".xlsx", bytes.toByteArray(), List.of(), List.of(), List.of(), Set.of(), List.of());
    }

    private static void header(Worksheet sheet, List<String> exercises) {
        List<String> headings = new ArrayList<>(IDENTITY_HEADINGS);
        headings.addAll(exercises);
        headings.addAll(List.of("Total", "Max", "Note"));
        for (int column = 0; column < headings.size(); column++) {
            sheet.value(0, column, headings.get(column));
            sheet.style(0, column).bold().set();
            boolean isText = column < IDENTITY_HEADINGS.size() || column == headings.size() - 1;
            sheet.width(
                    column,
                    isText
                            ? TEXT_COLUMN_WIDTH
                            : Math.max(9, headings.get(column).length() + 2));
        }
        sheet.freezePane(1, 1);
    }

    private static List<String> identityCells(Entry entry) {
        Identity identity = entry.person().identity();
        // The ids in Canvas's and Moodle's file names are not student numbers.
        String number = identity.site() == Identity.Site.GRADESCOPE ? identity.id() : "";
        return List.of(
                entry.name(),
                entry.student()
                        .map(Student::number)
                        .filter(each -> !each.isEmpty())
                        .orElse(number),
                entry.student()
                        .map(student -> student.login().isEmpty() ? student.email() : student.login())
                        .filter(each -> !each.isEmpty())
                        .orElse(identity.login()),
                entry.key());
    }

    private static String note(Entry entry, ClassGrades grades, List<String> exercises) {
        List<String> notes = new ArrayList<>();
        if (grades.isUnmatched(entry)) {
            notes.add("not matched to the roster");
        }
        if (entry.resultsFor(exercises).allMatch(each -> each.result().nothingHandedIn())) {
            notes.add("nothing was handed in");
        }
        entry.resultsFor(exercises)
                .filter(each -> each.needsReview())
                .forEach(each -> notes.add(each.result().exercise() + " is open: " + each.whyOpen()));
        Scored.notes(entry.resultsFor(exercises).toList()).lines().forEach(notes::add);
        return String.join("; ", notes);
    }

    private static void text(Worksheet sheet, int row, int column, String text) {
        if (!text.isEmpty()) {
            sheet.value(row, column, CleanText.line(text, LONGEST_CELL));
            // With the format "@", the cell stays text when a user edits it.
            sheet.style(row, column).format("@").set();
        }
    }

    private static void number(Worksheet sheet, int row, int column, Optional<BigDecimal> points) {
        points.ifPresent(value -> {
            sheet.value(row, column, value);
            sheet.style(row, column).format("0.00").set();
        });
    }
}
