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
public record MarkedWorkSnapshot(List<String> submissions, BigDecimal max, Optional<BigDecimal> byGrader) {
    /** The tolerance, in points, for comparing scores with different maxima. It is needed because each check's points are rounded. */
    private static final BigDecimal ROUNDING_TOLERANCE = new BigDecimal("0.05");

    /** @param comparesPoints false while the grader's points wait for an answer, and so cannot be compared */
    List<Sentence> changesTo(MarkedWorkSnapshot current, boolean comparesPoints) {
        List<Sentence> changes = new ArrayList<>();
        if (!submissions.containsAll(current.submissions)) {
            changes.add(Sentence.of("The submission has changed since the teacher looked at it."));
        }
        if (comparesPoints && !hasSameFractionAs(current)) {
            changes.add(Sentence.of(
                    "The grader's points have changed from {0} to {1} since the teacher marked this.",
                    pointsText(), current.pointsText()));
        }
        return changes;
    }

    boolean hasSameMaxAs(MarkedWorkSnapshot other) {
        return max.compareTo(other.max) == 0;
    }

    private boolean hasSameFractionAs(MarkedWorkSnapshot other) {
        if (byGrader.isEmpty() || other.byGrader.isEmpty()) {
            return byGrader.equals(other.byGrader);
        }
        BigDecimal smaller = max.min(other.max);
        BigDecimal difference = scaled(byGrader.get(), smaller).subtract(other.scaled(other.byGrader.get(), smaller));
        return difference.abs().compareTo(hasSameMaxAs(other) ? BigDecimal.ZERO : ROUNDING_TOLERANCE) <= 0;
    }

    MarkedWorkSnapshot scaledTo(BigDecimal otherMax) {
        return new MarkedWorkSnapshot(submissions, otherMax, byGrader.map(each -> scaled(each, otherMax)));
    }

    private BigDecimal scaled(BigDecimal points, BigDecimal otherMax) {
        return Score.scaled(points, max, otherMax);
    }

    private String pointsText() {
        return byGrader.map(each -> Score.plain(each) + "/" + Score.plain(max)).orElse(Texts.of("open"));
    }
}
