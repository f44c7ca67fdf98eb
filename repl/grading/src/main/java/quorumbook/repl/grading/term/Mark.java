package quorumbook.repl.grading.term;

import java.math.BigDecimal;
import java.util.Optional;
import quorumbook.repl.grading.rubric.Score;

/**
 * What the teacher has said about one submission, and what they saw when they said it.
 *
 * @param points empty if they follow the grader
 */
public record Mark(Optional<BigDecimal> points, String comment, Basis basis) {
    /** Such as {@code 7.5 “Close”}; empty for a mere confirmation. It is the same after a spreadsheet has saved the line. */
    public String quoted() {
        String words = comment.isEmpty() ? "" : " “" + comment.replaceAll("\\s+", " ") + "”";
        return (points.map(Score::plain).orElse("") + words).strip();
    }
}
