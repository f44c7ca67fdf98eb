package quorumbook.repl.grading.rubric;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.text.Texts;

/**
 * The points of one attempt, with two decimals. The checks' points and {@code rest} add up to {@code earned} and {@code max} exactly, so a
 * report that adds up rows agrees with a report that states the total.
 *
 * @param earned the points that are certain; a review of the open points cannot lower them
 * @param max the maximum of the exercise, whatever the result is
 * @param open the points that could not be judged; they must never be shown as if the learner had earned zero
 * @param checks the points of each check, in the result's order
 * @param beforeLateRule {@code checks} without the late penalty; learners see the penalty separately
 * @param rest the part of {@code max} for checks that are missing from the result; it is never earned
 * @param capped a sentence that explains why the passed checks earned less than they are worth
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

    /** Whether these points are not final, because something could not be judged. */
    public boolean areOpen() {
        return open.signum() > 0;
    }

    Points opened() {
        BigDecimal zero = BigDecimal.ZERO.setScale(2);
        List<CheckPoints> entries = checks.stream()
                .map(each -> new CheckPoints(each.id(), zero, each.max(), each.safety(), true))
                .toList();
        return new Points(zero, max, max, entries, entries, rest, Optional.empty());
    }

    Points withoutChecks() {
        return new Points(BigDecimal.ZERO.setScale(2), max, max, List.of(), List.of(), max, Optional.empty());
    }

    /** Deducts a percentage. Each check loses points in proportion. */
    public Points reducedBy(int percent) {
        BigDecimal share = BigDecimal.valueOf(100L - percent, 2);
        BigDecimal left = earned.multiply(share).setScale(2, RoundingMode.HALF_UP);
        Iterator<BigDecimal> parts = Formula.distribute(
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

    /** Overrides the points. The checks are set to zero, and an added {@link #OVERRIDE} entry has all the points. */
    public Points setTo(BigDecimal points) {
        BigDecimal zero = BigDecimal.ZERO.setScale(2);
        List<CheckPoints> entries = new ArrayList<>();
        checks.forEach(each -> entries.add(new CheckPoints(each.id(), zero, zero, each.safety(), false)));
        entries.add(new CheckPoints(OVERRIDE, points.setScale(2), max, false, false));
        return new Points(points.setScale(2), max, zero, entries, entries, zero, Optional.empty());
    }

    /** The check's points as text, such as "0 of 2.5 points". Empty if the check is worth no points, or could not be judged. */
    public Optional<String> sentenceFor(String check) {
        return beforeLateRule.stream()
                .filter(each -> each.id().equals(check) && each.max().signum() > 0 && !each.open())
                .findFirst()
                .map(each -> Texts.of("{0} of {1} points", Score.plain(each.earned()), Score.plain(each.max())));
    }
}
