package quorumbook.repl.grading.rubric;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import quorumbook.labs.text.Texts;

/**
 * The points of one result, or the total of several results. While the teacher still has to review some of the points, the texts never show
 * only a number, because a reader would take that number as final.
 */
public record Score(BigDecimal earned, BigDecimal max, BigDecimal open, boolean needsReview) {
    private static final Score ZERO =
            new Score(BigDecimal.ZERO.setScale(2), BigDecimal.ZERO.setScale(2), BigDecimal.ZERO.setScale(2), false);

    public static Score of(Scored each) {
        return new Score(
                each.points().earned(), each.points().max(), each.points().open(), each.needsReview());
    }

    public static Score sum(List<Scored> results) {
        return results.stream().map(Score::of).reduce(ZERO, Score::plus);
    }

    private Score plus(Score other) {
        return new Score(
                earned.add(other.earned), max.add(other.max), open.add(other.open), needsReview || other.needsReview);
    }

    /** Such as {@code 6.67}. */
    public String shortText() {
        return needsReview ? "open" : plain(earned);
    }

    /** Such as {@code 6.67/10}. */
    public String fractionText() {
        return needsReview ? "open" : plain(earned) + "/" + plain(max);
    }

    public String sentence() {
        String points = Texts.of("{0} of {1} points", earned.toPlainString(), max.toPlainString());
        String stillOpen = open.signum() > 0 ? Texts.of(", {0} open", open.toPlainString()) : "";
        return needsReview ? Texts.of("{0} so far{1}: a person has to look", points, stillOpen) : points;
    }

    /** Converts points from one maximum to another. */
    public static BigDecimal scaled(BigDecimal points, BigDecimal from, BigDecimal to) {
        return from.signum() == 0 ? points : points.multiply(to).divide(from, 2, RoundingMode.HALF_UP);
    }

    /** Formats a number without trailing zeros. */
    public static String plain(BigDecimal number) {
        return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
    }
}
