package quorumbook.repl.grading.format;

import java.util.Locale;
import quorumbook.repl.grading.result.Outcome;

/** The names of the outcomes in result files: pass, fail, unknown and skipped. */
final class OutcomeNames {
    private OutcomeNames() {}

    static String of(Outcome outcome) {
        return outcome.name().toLowerCase(Locale.ROOT);
    }
}
