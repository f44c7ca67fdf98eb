package quorumbook.repl.grading.roster;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.repl.grading.intake.Arrival;

/**
 * What Moodle's English or German grading worksheet says about one student ({@code mod/assign/gradingtable.php}).
 *
 * @param savedAt the time at which the worksheet's file was saved
 */
public record MoodleRow(Student cells, Instant savedAt, Arrival submittedAt, Arrival gradedAt) {
    private static final Pattern LATE =
            Pattern.compile(" - (?:(\\d{1,4}) (?:days?|Tage?) )?[^-]*(?:late|zu spät|später)(?: - |$)");
    private static final Pattern DRAFT = Pattern.compile("Draft|Entwurf");
    private static final Pattern OVERDUE = Pattern.compile("overdue|überschritten");

    public static MoodleRow of(Student cells, Instant savedAt) {
        return new MoodleRow(cells, savedAt, cells.time(Column.SUBMISSION_MODIFIED), cells.time(Column.GRADE_MODIFIED));
    }

    public boolean isDraft() {
        return DRAFT.matcher(cells.cell(Column.STATUS)).lookingAt();
    }

    /** The number of days, rounded up, by which the submission missed the student's due time in Moodle. */
    public long daysLate() {
        Matcher late = LATE.matcher(cells.cell(Column.STATUS));
        return late.find() ? 1 + Long.parseLong(Objects.requireNonNullElse(late.group(1), "0")) : 0;
    }

    /** Whether the student had handed in nothing, and the worksheet says "overdue" or was saved after {@code due}. */
    public boolean isMissingAfter(Instant due) {
        boolean isAfter = OVERDUE.matcher(cells.cell(Column.STATUS)).find() || savedAt.isAfter(due);
        return isAfter && cells.cell(Column.SUBMISSION_MODIFIED).equals("-");
    }

    /**
     * The student's own due time: the end of an extension (the last part of the status text), or else the date of a Moodle override, from
     * the due date column.
     */
    public Arrival ownDue() {
        String status = cells.cell(Column.STATUS);
        Arrival extension = Student.time(status.substring(status.lastIndexOf(": ") + 1));
        return extension.equals(Arrival.UNKNOWN) ? cells.time(Column.DUE) : extension;
    }

    public boolean isLocked() {
        return List.of("No", "Nein").contains(cells.cell(Column.CHANGEABLE));
    }

    public Optional<BigDecimal> number(Column column) {
        return Roster.number(cells.cell(column));
    }
}
