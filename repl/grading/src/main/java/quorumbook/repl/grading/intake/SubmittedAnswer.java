package quorumbook.repl.grading.intake;

import java.util.Map;
import org.apache.commons.codec.digest.DigestUtils;

/** The content of one learner's submission for one exercise: a text, or the reason why there is none. */
public sealed interface SubmittedAnswer {
    /** A message that explains why this cannot be judged; empty for a text. */
    String why();

    /**
     * A text to be judged, with normalised line endings.
     *
     * @param sha256 the hash of the text in UTF-8, in hexadecimal digits
     * @param rivals by their paths, the different texts that the submission has for this exercise, beginning with this one; empty if it has only one
     */
    record Text(String text, String sha256, Map<String, Text> rivals) implements SubmittedAnswer {
        public static Text of(String text) {
            return new Text(text, DigestUtils.sha256Hex(text), Map.of());
        }

        @Override
        public String why() {
            return "";
        }
    }

    /** A file for this exercise that is not usable as text. Only the learner can correct it. */
    record Refused(String why) implements SubmittedAnswer {}

    /**
     * A file that may or may not be an answer, such as a truncated zip or a file with a similar name. Only the learner can correct it. It
     * does not replace an earlier hand-in.
     */
    record Unopened(String why) implements SubmittedAnswer {}

    /** A file that this machine could not read. Its content is unknown, and the failure does not count against the learner. */
    record Unread(String why) implements SubmittedAnswer {}
}
