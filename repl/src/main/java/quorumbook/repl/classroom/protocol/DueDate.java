package quorumbook.repl.classroom.protocol;

import java.time.Instant;
import java.util.List;

/** An assignment as one learner sees it, with their extension. Its text is safe to show, on whichever side it was created. */
public record DueDate(String assignment, List<String> exercises, Instant due) {
    public DueDate {
        assignment = SafeText.line(assignment, Limits.NAME_LENGTH);
        exercises = exercises.stream()
                .map(id -> SafeText.line(id, Limits.SHARED_LINE_LENGTH))
                .toList();
    }
}
