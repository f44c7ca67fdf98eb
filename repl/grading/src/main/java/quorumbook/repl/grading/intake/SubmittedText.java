package quorumbook.repl.grading.intake;

import java.util.function.Consumer;
import quorumbook.labs.text.Texts;
import quorumbook.lessons.text.NotTextException;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.input.SubmissionText;

/** Decodes a submitted file as the {@code check} command does, and throws a {@link Refusal} if the file is not plain text. */
final class SubmittedText {
    static final int MAX_BYTES = SavedText.MAX_SUBMISSION_BYTES;

    private SubmittedText() {}

    /**
     * @param displayName the file's name in messages
     * @param remarks receives a sentence for each assumption, such as a guessed encoding; nothing if the file is refused
     * @throws Refusal whose message names the file's format, or the line that is not text
     */
    static String of(byte[] bytes, String displayName, Consumer<String> remarks) throws Refusal {
        try {
            SubmissionText submission = SubmissionText.of(bytes, displayName);
            submission.remarks().forEach(remarks);
            return submission.text();
        } catch (NotTextException e) {
            throw new Refusal(Texts.of("{0}.", e.problem(displayName, Texts::of)));
        }
    }
}
