package quorumbook.repl.grading.imports;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.repl.grading.roster.MoodleRow;
import quorumbook.repl.grading.roster.Roster;

/**
 * One Moodle assignment, as its grading worksheets and downloads describe it.
 *
 * @param exercises the exercises that the teacher has named for the assignment; may be empty
 * @param worksheet the newest worksheet, if any was imported
 * @param rows by participant, each from the newest worksheet that lists the participant
 * @param recipients maps the number in each upload's name to the keys of the learners who receive a feedback file with that number. The
 *     number is a participant's number or a group's id, and empty for the default group.
 */
public record MoodleAssignment(
        List<String> exercises,
        Optional<Roster> worksheet,
        Map<String, MoodleRow> rows,
        Map<String, Set<String>> recipients) {
    /** The modification time of the newest worksheet's file. */
    public Instant worksheetSavedAt() {
        return rows.values().stream().map(MoodleRow::savedAt).findFirst().orElse(Instant.MIN);
    }

    public boolean hasGroups() {
        return worksheet.filter(Roster::hasGroups).isPresent();
    }
}
