package quorumbook.repl.grading.term;

import java.math.BigDecimal;
import java.util.Optional;
import quorumbook.repl.grading.rubric.Score;

/**
 * The teacher's points and comment for one submission, with the state of the work that the teacher saw.
 *
 * @param points empty if the grader's points apply
 */
public record Mark(Optional<BigDecimal> points, String comment, MarkedWorkSnapshot basis) {
    /** The mark as text, such as {@code 7.5 “Close”}; empty if it only confirms the points. A spreadsheet's save does not change it. */
    public String quoted() {
        String quotedComment = comment.isEmpty() ? "" : " “" + comment.replaceAll("\\s+", " ") + "”";
        return (points.map(Score::plain).orElse("") + quotedComment).strip();
    }
}
