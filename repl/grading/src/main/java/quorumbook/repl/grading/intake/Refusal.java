package quorumbook.repl.grading.intake;

import java.io.IOException;

/** A part of a submission is rejected, for a reason that only the learner can correct. The message gives that reason. */
final class Refusal extends IOException {
    private static final long serialVersionUID = 1L;

    Refusal(String sentence) {
        super(sentence);
    }
}
