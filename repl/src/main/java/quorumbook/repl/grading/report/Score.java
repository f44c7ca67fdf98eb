package quorumbook.repl.grading.report;

import java.math.BigDecimal;
import java.util.List;
import quorumbook.repl.grading.rubric.Scored;

/**
 * What one result or several are worth, as the other formats count it. Where a person has to look first, no page shows a
 * plain number: anybody would take it for the last word.
 */
record Score(BigDecimal earned, BigDecimal max, BigDecimal open, boolean isForAPerson) {
    private static final Score NOTHING =
            new Score(BigDecimal.ZERO.setScale(2), BigDecimal.ZERO.setScale(2), BigDecimal.ZERO.setScale(2), false);

    static Score of(Scored each) {
        return new Score(
                each.points().earned(), each.points().max(), each.points().open(), each.isForAPerson());
    }

    static Score sum(List<Scored> results) {
        return results.stream().map(Score::of).reduce(NOTHING, Score::and);
    }

    private Score and(Score other) {
        return new Score(
                earned.add(other.earned), max.add(other.max), open.add(other.open), isForAPerson || other.isForAPerson);
    }

    /** Such as {@code 6.67}. */
    String shortly() {
        return isForAPerson ? "open" : plain(earned);
    }

    /** Such as {@code 6.67/10}. */
    String share() {
        return isForAPerson ? "open" : plain(earned) + "/" + plain(max);
    }

    String sentence() {
        String points = earned.toPlainString() + " of " + max.toPlainString() + " points";
        String stillOpen = open.signum() > 0 ? ", " + open.toPlainString() + " open" : "";
        return isForAPerson ? points + " so far" + stillOpen + ": a person has to look" : points;
    }

    /** Without zeros at its end. */
    static String plain(BigDecimal number) {
        return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
    }
}
