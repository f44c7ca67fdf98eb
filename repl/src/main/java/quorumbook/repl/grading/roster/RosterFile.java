package quorumbook.repl.grading.roster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.repl.file.SavedText;

/** Reads a roster: the export of Canvas, Moodle, Blackboard or Gradescope, or a list that a person made. */
final class RosterFile {
    private static final int LARGEST = 16 * 1024 * 1024;

    /** The first bytes of .xlsx and .ods, and of .xls. Blackboard's ".xls" is text, and is read. */
    private static final Set<String> SPREADSHEETS = Set.of("504b0304", "d0cf11e0");

    private static final Pattern PARTICIPANT = Pattern.compile("\\D+(\\d+)");
    private static final Pattern NUMBER = Pattern.compile("\\S*\\d\\S*");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069]");

    /** Gradescope's roster lists the staff too. */
    private static final Set<String> STAFF = Set.of("instructor", "ta", "reader", "teacher");

    private RosterFile() {}

    static Roster read(Path file) {
        Table table = table(file);
        Map<Column, String> headings = new EnumMap<>(Column.class);
        table.columns()
                .forEach((column, index) -> headings.put(column, table.header().get(index)));
        List<Student> students = new ArrayList<>();
        Set<Map<Column, String>> seen = new HashSet<>();
        for (Table.Row row : table.rows()) {
            if (row.cells().stream().anyMatch(cell -> cell.contains("\n")) && hasOpenQuote(table, row)) {
                throw refused(
                        file + ":" + row.line(),
                        "a name or id spans several lines. Look for a missing quotation mark.");
            }
            Student student = headings.isEmpty() ? listed(row) : student(row, table);
            // Two rows with the same name and nothing else may be two students; two with the same id are one.
            if (isStudent(student) && (!hasId(student) || seen.add(student.cells()))) {
                students.add(student);
            }
        }
        if (students.isEmpty()) {
            throw refused(
                    file.toString(), "it lists no student. Give a gradebook export, or a list with one name per line.");
        }
        return new Roster(students, headings);
    }

    /** A quotation mark that is never closed would take the following students into one cell. */
    private static boolean hasOpenQuote(Table table, Table.Row row) {
        return table.columns().isEmpty()
                || table.columns().values().stream()
                        .anyMatch(index -> row.cell(index).contains("\n"));
    }

    private static Table table(Path file) {
        if (!Files.isRegularFile(file)) {
            throw refused(file.toString(), "there is no such file.");
        }
        try (InputStream in = Files.newInputStream(file)) {
            if (SPREADSHEETS.contains(HexFormat.of().formatHex(in.readNBytes(4)))) {
                return Table.best(XlsxRows.read(file, LARGEST));
            }
            return Table.of(SavedText.read(file, LARGEST).replaceFirst("^\uFEFF", ""));
        } catch (IOException e) {
            throw refused(file.toString(), e.getMessage() + ".");
        }
    }

    private static IllegalArgumentException refused(String where, String why) {
        return new IllegalArgumentException("Cannot use the roster " + where + ": " + why);
    }

    private static Student student(Table.Row row, Table table) {
        Map<Column, String> cells = new EnumMap<>(Column.class);
        table.columns().forEach((column, index) -> cells.put(column, clean(row.cell(index))));
        String id = cells.getOrDefault(Column.ID, "");
        Matcher participant = PARTICIPANT.matcher(id);
        boolean isMoodle =
                participant.matches() && (id.startsWith("Participant") || cells.containsKey(Column.GRADE_MODIFIED));
        boolean isCanvas = isCanvas(table);
        if (!isMoodle && !isCanvas) {
            cells.putIfAbsent(Column.NUMBER, id);
        }
        return new Student(row.line(), name(cells), isCanvas ? id : "", isMoodle ? participant.group(1) : "", cells);
    }

    /** Every Canvas export has this column; a list of one's own may have "Student", "ID" and "Section" too. */
    private static boolean isCanvas(Table table) {
        return table.header().stream().map(Spelling::letters).anyMatch("sisloginid"::equals);
    }

    private static String name(Map<Column, String> cells) {
        String first = cells.getOrDefault(Column.FIRST_NAME, "");
        String whole = cells.getOrDefault(Column.NAME, "");
        // Beside a first name, "Name" is the family name unless it has the first name in it.
        String last = cells.getOrDefault(Column.LAST_NAME, "");
        if (!whole.isEmpty()
                && (!last.isEmpty() || List.of(whole.split("[ ,]+", -1)).containsAll(List.of(first.split(" ", -1))))) {
            return whole;
        }
        return (first + " " + (last.isEmpty() ? whole : last)).strip();
    }

    /** Without a header, a cell is an email address, an id if it is one word with a digit, or else a part of the name. */
    private static Student listed(Table.Row row) {
        Map<Column, String> cells = new EnumMap<>(Column.class);
        List<String> name = new ArrayList<>();
        for (String cell : row.cells().stream().map(RosterFile::clean).toList()) {
            if (cell.contains("@")) {
                cells.put(Column.EMAIL, cell);
            } else if (NUMBER.matcher(cell).matches()) {
                cells.merge(Column.NUMBER, cell, (one, other) -> one.length() > other.length() ? one : other);
            } else if (!cell.isEmpty()) {
                name.add(cell);
            }
        }
        cells.put(Column.NAME, String.join(", ", name));
        return new Student(row.line(), String.join(", ", name), "", "", cells);
    }

    private static String clean(String cell) {
        // A program that took the ids for numbers writes 2021001.0.
        return CONTROL.matcher(cell).replaceAll(" ").strip().replaceFirst("^(\\d+)[.,]0$", "$1");
    }

    /** Canvas has rows for the points possible and the posting policy below its header. */
    private static boolean isStudent(Student student) {
        boolean isPointsRow =
                !hasId(student) && Spelling.letters(student.name()).equals("pointspossible");
        return !student.label().isEmpty()
                && !isPointsRow
                && !STAFF.contains(Spelling.letters(student.cell(Column.ROLE)));
    }

    private static boolean hasId(Student student) {
        return !(student.cell(Column.ID) + student.number() + student.login() + student.email()).isEmpty();
    }
}
