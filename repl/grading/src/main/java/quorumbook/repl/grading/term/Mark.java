package quorumbook.repl.grading.term;

import java.math.BigDecimal;
import java.util.Optional;
import quorumbook.repl.grading.rubric.Score;

/**
 * The teacher's points and comment for one submission, with the state of the work that the teacher saw.
 *
 * @param points empty if the grader's points apply
 */
public record Mark(Optional<BigDecimal> points, String comment, Basis basis) {
    /**
     * The points and the quoted comment, such as {@code 7.5 “Close”}; empty if the mark only confirms the grader's points. Whitespace is
     * normalised, so the result stays the same after a spreadsheet program has saved the overrides file.
     */
    public String quoted() {
        String words = comment.isEmpty() ? "" : " “" + comment.replaceAll("\\s+", " ") + "”";
        return (points.map(Score::plain).orElse("") + words).strip();
    }
}
