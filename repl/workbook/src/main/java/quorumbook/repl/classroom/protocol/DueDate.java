package quorumbook.repl.classroom.protocol;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An assignment with its due time for one learner, including any extension. The constructor sanitises the text for display.
 *
 * @param worth each exercise's points, and whether full points need the extended check; absent unless the assignments have a rubric
 * @param extended whether {@code due} is an extension
 * @param handedIn the exercises that the class has from any workbook of the learner's row
 */
public record DueDate(
        String assignment,
        List<String> exercises,
        Instant due,
        Optional<Map<String, Worth>> worth,
        boolean extended,
        Map<String, Timing> handedIn) {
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

    /** Empty if nothing is handed in for the exercise in any of these assignments. */
    public static Optional<Timing> timingOf(String exercise, List<DueDate> dates) {
        return dates.stream()
                .flatMap(date -> Stream.ofNullable(date.handedIn.get(exercise)))
                .findFirst();
    }

    public Optional<Worth> worthOf(String exercise) {
        return worth.map(all -> all.get(exercise));
    }
}
