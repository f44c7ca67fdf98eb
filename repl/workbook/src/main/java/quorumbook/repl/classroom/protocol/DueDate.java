package quorumbook.repl.classroom.protocol;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An assignment with its due time for one learner, including any extension. The constructor sanitises the text for display.
 *
 * @param worth each exercise's points, and whether full points need the extended check; absent unless the assignments have a rubric
 */
public record DueDate(String assignment, List<String> exercises, Instant due, Optional<Map<String, Worth>> worth) {
    public DueDate {
        assignment = SafeText.line(assignment, Limits.NAME_LENGTH);
        exercises = exercises.stream()
                .map(id -> SafeText.line(id, Limits.SHARED_LINE_LENGTH))
                .toList();
    }

    public record Worth(String points, boolean countsExtended) {
        public Worth {
            points = SafeText.line(points, Limits.NAME_LENGTH);
        }
    }

    public Optional<Worth> worthOf(String exercise) {
        return worth.map(all -> all.get(exercise));
    }
}
