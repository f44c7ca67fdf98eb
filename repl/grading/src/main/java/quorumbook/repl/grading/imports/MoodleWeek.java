package quorumbook.repl.grading.imports;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.repl.grading.roster.MoodleRow;
import quorumbook.repl.grading.roster.Roster;

/**
 * What Moodle has said about one of its assignments.
 *
 * @param exercises empty if none was named
 * @param worksheet the newest one, if any was given
 * @param rows by participant, each from the newest worksheet that has it
 * @param recipients by the number in the name of each upload, the keys of those whom Moodle gives a feedback file with that number. It is
 *     a participant's number or a group's id, and empty for the default group.
 */
public record MoodleWeek(
        List<String> exercises,
        Optional<Roster> worksheet,
        Map<String, MoodleRow> rows,
        Map<String, Set<String>> recipients) {
    /** The time of its newest worksheet's file. */
    public Instant saved() {
        return rows.values().stream().map(MoodleRow::saved).findFirst().orElse(Instant.MIN);
    }

    public boolean hasGroups() {
        return worksheet.filter(Roster::hasGroups).isPresent();
    }
}
