package quorumbook.repl.grading.term;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.Sentence;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.rubric.Score;

/**
 * The state of a learner's work that the teacher saw when giving a mark. It is used to detect later changes.
 *
 * @param submissions the SHA-256 of the learner's latest text from each source of submissions, such as a workbook
 * @param byGrader the grader's points after the late rule; empty while the grader cannot decide them
 */
public record Basis(List<String> submissions, BigDecimal max, Optional<BigDecimal> byGrader) {
    /** The tolerance, in points, for comparing scores with different maxima. It is needed because each check's points are rounded. */
    private static final BigDecimal ROUNDING = new BigDecimal("0.05");

    List<Sentence> changesTo(Basis now) {
        List<Sentence> changes = new ArrayList<>();
        if (!submissions.containsAll(now.submissions)) {
            changes.add(Sentence.of("The submission has changed since the teacher looked at it."));
        }
        if (!hasMaxOf(now)) {
            changes.add(Sentence.of(
                    "The maximum has changed from {0} to {1} points since the teacher marked this.",
                    Score.plain(max), Score.plain(now.max)));
        }
        if (!hasShareOf(now)) {
            changes.add(Sentence.of(
                    "The grader's points have changed from {0} to {1} since the teacher marked this.",
                    pointsText(), now.pointsText()));
        }
        return changes;
    }

    boolean hasMaxOf(Basis other) {
        return max.compareTo(other.max) == 0;
    }

    private boolean hasShareOf(Basis other) {
        if (byGrader.isEmpty() || other.byGrader.isEmpty()) {
            return byGrader.equals(other.byGrader);
        }
        BigDecimal smaller = max.min(other.max);
        BigDecimal difference = scaled(byGrader.get(), smaller).subtract(other.scaled(other.byGrader.get(), smaller));
        return difference.abs().compareTo(hasMaxOf(other) ? BigDecimal.ZERO : ROUNDING) <= 0;
    }

    /** Converts this snapshot to the maximum points of {@code now}. Any other change is still reported by {@link #changesTo}. */
    Basis rescaledTo(Basis now) {
        return hasShareOf(now) ? new Basis(submissions, now.max, now.byGrader) : scaledTo(now.max);
    }

    Basis scaledTo(BigDecimal otherMax) {
        return new Basis(submissions, otherMax, byGrader.map(each -> scaled(each, otherMax)));
    }

    BigDecimal scaled(BigDecimal points, BigDecimal otherMax) {
        return Score.scaled(points, max, otherMax);
    }

    private String pointsText() {
        return byGrader.map(each -> Score.plain(each) + "/" + Score.plain(max)).orElse(Texts.of("open"));
    }
}
