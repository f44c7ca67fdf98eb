package quorumbook.repl.grading.term;

import java.math.BigDecimal;
import java.util.Optional;

/**
 * What the teacher has said about one submission, and what they saw when they said it.
 *
 * @param points empty if they follow the grader
 */
public record Mark(Optional<BigDecimal> points, String comment, Basis basis) {}
