package quorumbook.repl.grading.rubric;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.text.Texts;

/**
 * What one attempt is worth, in hundredths. The checks' points and {@code rest} add up to {@code earned} and {@code max}
 * exactly, so that a format which adds up rows and one which states a sum agree.
 *
 * @param earned what is certain: it does not fall when a person looks at what is open
 * @param max what the exercise is worth, whatever became of it
 * @param open how much of the rest could not be judged; never to be shown as a zero that somebody earned
 * @param checks in the result's order
 * @param beforeLateRule the same without a late penalty, which learners are shown separately
 * @param rest what is left of {@code max} for checks that the result does not name; nobody earned it
 * @param capped why less was earned than the checks that passed are worth, a sentence
 */
public record Points(
        BigDecimal earned,
        BigDecimal max,
        BigDecimal open,
        List<CheckPoints> checks,
        List<CheckPoints> beforeLateRule,
        BigDecimal rest,
        Optional<String> capped) {
    /** The id of the entry in {@link #checks} that holds the points of an override. */
    public static final String OVERRIDE = "set-by-the-teacher";

    public Points {
        checks = List.copyOf(checks);
    }

    /** Whether these points are not the last word, since something could not be judged. */
    public boolean areOpen() {
        return open.signum() > 0;
    }

    /** True for a mark whose maximum the rubric has lowered to less than its points. */
    public boolean exceedMaximum() {
        return earned.compareTo(max) > 0;
    }

    /** Each check loses in proportion. */
    public Points reducedBy(int percent) {
        BigDecimal share = BigDecimal.valueOf(100L - percent, 2);
        BigDecimal left = earned.multiply(share).setScale(2, RoundingMode.HALF_UP);
        Iterator<BigDecimal> parts = Formula.divided(
                        left, checks.stream().map(CheckPoints::earned).toList())
                .iterator();
        List<CheckPoints> reduced = new ArrayList<>();
        checks.forEach(
                each -> reduced.add(new CheckPoints(each.id(), parts.next(), each.max(), each.safety(), each.open())));
        return new Points(
                left,
                max,
                open.multiply(share).setScale(2, RoundingMode.HALF_UP),
                reduced,
                beforeLateRule,
                rest,
                capped);
    }

    /** The checks are then worth nothing, and one more entry after them has all points. */
    public Points setTo(BigDecimal points) {
        BigDecimal zero = BigDecimal.ZERO.setScale(2);
        List<CheckPoints> entries = new ArrayList<>();
        checks.forEach(each -> entries.add(new CheckPoints(each.id(), zero, zero, each.safety(), false)));
        entries.add(new CheckPoints(OVERRIDE, points.setScale(2), max, false, false));
        return new Points(points.setScale(2), max, zero, entries, entries, zero, Optional.empty());
    }

    /** Such as "0 of 2.5 points". Empty if the check has no share, or is open. */
    public Optional<String> sentenceFor(String check) {
        return beforeLateRule.stream()
                .filter(each -> each.id().equals(check) && each.max().signum() > 0 && !each.open())
                .findFirst()
                .map(each -> Texts.of("{0} of {1} points", Score.plain(each.earned()), Score.plain(each.max())));
    }
}
