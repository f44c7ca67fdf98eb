package quorumbook.repl.grading.report;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.term.MarkedWork;

/**
 * The present state of a class that is marked in the browser.
 *
 * @param uncounted gives a draft, or work from an import for other exercises, where a result has no work that counts
 * @param problem why the files in the grades folder lack the present marks
 * @param hasLostMarks whether another program has reverted marks that were saved in the page
 * @param toAccept identifies what has gone since the last run, if anything has
 * @param toRescale the exercises that have marks for another maximum
 * @param downloads the names of formats
 * @param notes what to know before a gradebook is imported
 */
public record ServedReport(
        List<Scored> results,
        ClassInfo info,
        Function<AttemptResult, MarkedWork> work,
        Function<AttemptResult, Optional<Uncounted>> uncounted,
        Optional<String> problem,
        boolean hasLostMarks,
        Optional<String> toAccept,
        Optional<Undo> undo,
        List<String> toRescale,
        List<String> downloads,
        List<String> notes) {
    /**
     * @param scored without the late rule
     * @param source the name of its import
     */
    public record Uncounted(Scored scored, String source) {}

    /**
     * The last change, which may be that of another tab.
     *
     * @param number is never used for another change
     * @param marks the learner and exercise of each
     */
    public record Undo(int number, List<String> marks) {}
}
