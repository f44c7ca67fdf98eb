package quorumbook.repl.classroom.protocol;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import quorumbook.repl.attempt.Submission;
import quorumbook.repl.file.Sha256;

/**
 * What a workbook learns when it connects.
 *
 * @param name the learner's name in the class, which has a number if it was taken
 * @param exercises the ids of the exercises of the teacher's course
 * @param knownMistakes the digests of the wrong answers that have a name; a workbook sends no other digest
 * @param dueDates absent if the class runs an earlier release
 * @param showsPrograms absent if the class would ignore a {@link SharedProgram}
 * @param handIns by exercise, the {@link #digest} of the work that the class has from this workbook; absent if it runs an earlier release
 */
public record Welcome(
        String name,
        List<String> exercises,
        Set<String> knownMistakes,
        Optional<List<DueDate>> dueDates,
        Optional<Boolean> showsPrograms,
        Optional<Map<String, String>> handIns) {
    public Welcome {
        exercises = List.copyOf(exercises);
        knownMistakes = Set.copyOf(knownMistakes);
    }

    /** The same for texts that differ only in their notes. */
    public static String digest(String submission) {
        return Sha256.of(Submission.withoutNotes(submission));
    }
}
