package quorumbook.repl.grading.roster;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.repl.grading.intake.Arrival;

/**
 * What Moodle's English or German grading worksheet says about one student ({@code mod/assign/gradingtable.php}).
 *
 * @param savedAt the time at which the worksheet's file was saved
 */
public record MoodleRow(Student cells, Instant savedAt, Arrival submittedAt, Arrival gradedAt) {
    private static final Pattern LATE = Pattern.compile(" - ([^-]*)(?:late|zu spät|später)(?: - |$)");
    private static final Pattern AMOUNT =
            Pattern.compile("(\\d{1,4}) (?:(year|Jahr)|(day|Tag)|(hour|Stunde)|(min|Min))");
    private static final List<Duration> UNITS =
            List.of(Duration.ofDays(365), Duration.ofDays(1), Duration.ofHours(1), Duration.ofMinutes(1));
    private static final Pattern DRAFT = Pattern.compile("Draft|Entwurf");
    private static final Pattern OVERDUE = Pattern.compile("overdue|überschritten");

    public static MoodleRow of(Student cells, Instant savedAt) {
        return new MoodleRow(cells, savedAt, cells.time(Column.SUBMISSION_MODIFIED), cells.time(Column.GRADE_MODIFIED));
    }

    public boolean isDraft() {
        return DRAFT.matcher(cells.cell(Column.STATUS)).lookingAt();
    }

    /**
     * The time of the hand-in by the status, if that contradicts the row's time. The status is relative to the student's due time in Moodle.
     * The row's time has no zone, and is wrong if the teacher's profile has another zone than {@code due}.
     */
    public Optional<Arrival> timeByStatus(ZonedDateTime due) {
        String status = cells.cell(Column.STATUS);
        Optional<ZonedDateTime> time = submittedAt.in(due.getZone());
        if (status.isEmpty() || time.isEmpty() || isDraft()) {
            return Optional.empty();
        }
        ZonedDateTime dueInMoodle =
                ownDue().in(due.getZone()).filter(due::isBefore).orElse(due);
        Matcher late = LATE.matcher(status);
        if (!late.find()) {
            return time.filter(dueInMoodle::isBefore).map(any -> Arrival.at(dueInMoodle.toInstant()));
        }

        Duration delay = Duration.ZERO;
        for (MatchResult amount : AMOUNT.matcher(late.group(1)).results().toList()) {
            for (int unit = 0; unit < UNITS.size(); unit++) {
                if (amount.group(unit + 2) != null) {
                    delay = delay.plus(UNITS.get(unit).multipliedBy(Long.parseLong(amount.group(1))));
                }
            }
        }
        // The status has only the two largest units.
        ZonedDateTime earliest = dueInMoodle.plus(delay);
        ZonedDateTime end = earliest.plusMinutes(delay.toDays() > 0 ? 60 : 1);
        return time.filter(each -> each.isBefore(earliest) || each.isAfter(end))
                .map(any -> Arrival.at(earliest.toInstant()));
    }

    /** Whether Moodle calls the student's work overdue, in a worksheet that was not saved before {@code due}. */
    public boolean isMissingAfter(Instant due) {
        return OVERDUE.matcher(cells.cell(Column.STATUS)).find() && savedAt.isAfter(due) && hasNoSubmission();
    }

    public boolean hasNoSubmission() {
        return cells.cell(Column.SUBMISSION_MODIFIED).equals("-");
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
