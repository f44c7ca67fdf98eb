package quorumbook.repl.grading.store;

import java.util.Comparator;
import quorumbook.repl.grading.result.AttemptResult;

/** A stored attempt whose receipt is complete and unchanged. */
record Kept(Index.Line line, Task task, AttemptResult result) {
    static final Comparator<Kept> BY_TIME = Comparator.comparing(Kept::line, Index.Line.BY_TIME);

    Kept(Index.Line line, Receipt receipt) {
        this(line, Task.of(receipt.result(), receipt.timeLimit()), receipt.result());
    }
}
