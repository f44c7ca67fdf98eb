package quorumbook.repl.grading.store;

import java.util.Comparator;
import quorumbook.repl.grading.result.AttemptResult;

/** A stored attempt whose receipt is complete and unchanged. */
record StoredAttempt(Index.Line line, AttemptKey key, AttemptResult result) {
    static final Comparator<StoredAttempt> BY_TIME = Comparator.comparing(StoredAttempt::line, Index.Line.BY_TIME);

    StoredAttempt(Index.Line line, Receipt receipt) {
        this(line, AttemptKey.of(receipt.result(), receipt.timeLimit()), receipt.result());
    }
}
