package quorumbook.repl.grading.rubric;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.labs.text.Texts;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;

/** A result with its points and adjustments. This is the input of every report format. */
public record Scored(AttemptResult result, Points points, Adjustment adjustment) {

    public Scored with(Adjustment next) {
        return new Scored(result, points, next);
    }

    public boolean is(Adjustment.Flag flag) {
        return adjustment.flags().contains(flag);
    }

    /** Whether the teacher has set, confirmed or commented on the points. */
    public boolean isMarked() {
        return !adjustment.source().isEmpty();
    }

    /** The adjustments of these results as text, one for each exercise, in the form {@code exercise: text}. */
    public static String notes(List<Scored> results) {
        return results.stream()
                .filter(each -> !each.adjustment.text().isEmpty())
                .map(each -> each.result.exercise() + ": " + each.adjustment.text())
                .collect(Collectors.joining("\n"));
    }

    /**
     * Whether the teacher must review the points. Either something could not be judged, or the learner earned points although the other
     * checks were not judged through the learner's own fault. Points that the teacher has overridden never need a review.
     */
    public boolean needsReview() {
        if (is(Adjustment.Flag.OVERRIDDEN)) {
            return false;
        }
        return points.areOpen()
                || result.verdict() == Outcome.UNKNOWN
                || result.verdict() == Outcome.SKIPPED && points.earned().signum() > 0;
    }

    /** A sentence on why the check's points differ from what its verdict suggests; empty if they do not differ. */
    public Optional<String> whyThesePoints(String id) {
        if (points.sentenceFor(id).isEmpty()) {
            return Optional.empty();
        }
        CheckResult check = result.check(id).orElseThrow();
        if (points.capped().isPresent()) {
            return Optional.of(
                            Texts.of(
                                    "This check has passed, but the broken rule above limits the points of the whole exercise."))
                    .filter(any -> check.verdict() == Outcome.PASS);
        }
        return check.partial()
                .map(share -> share.right() == share.of()
                        ? Texts.of(
                                "This check keeps its points, because the same mistake costs those of another check.")
                        : Texts.of("This check earns a part of its points, because a part of its work is right."));
    }

    /** Why the points are not final, if they are not. */
    public String whyOpen() {
        return result.trouble()
                .or(() -> result.checks().stream()
                        .filter(check -> check.verdict() == Outcome.UNKNOWN)
                        .findFirst()
                        .map(CheckResult::why))
                .orElse(result.checks().size() + " of " + result.declared() + " checks said something");
    }
}
