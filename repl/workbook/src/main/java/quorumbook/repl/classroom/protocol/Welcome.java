package quorumbook.repl.classroom.protocol;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.commons.codec.digest.DigestUtils;
import quorumbook.repl.attempt.Submission;

/**
 * The server's response when a workbook joins or reconnects.
 *
 * @param name the learner's name in the class, with a number if the name was taken
 * @param exercises the ids of the exercises of the teacher's course
 * @param knownMistakes the digests that identify the course's known wrong answers; a workbook reports only mistakes from this set
 * @param handIns by exercise, the {@link #digest} of the work that the server has from this workbook
 */
public record Welcome(
        String name,
        List<String> exercises,
        Set<String> knownMistakes,
        List<DueDate> dueDates,
        Map<String, String> handIns) {
    public Welcome {
        exercises = List.copyOf(exercises);
        knownMistakes = Set.copyOf(knownMistakes);
    }

    /** The SHA-256 of a submission without the comment lines that Quorumbook adds to it, so that those lines do not affect the digest. */
    public static String digest(String submission) {
        return DigestUtils.sha256Hex(Submission.withoutGeneratedComments(submission));
    }
}
