package quorumbook.repl.grading.format;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.result.AttemptResult.Blame;
import quorumbook.repl.grading.result.CheckResult;
import quorumbook.repl.grading.result.Outcome;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.CheckPoints;
import quorumbook.repl.grading.rubric.Points;
import quorumbook.repl.grading.rubric.Scored;

/**
 * One row of a result, shared by all formats, with its texts already sanitised. A row is either one check, or the remainder row that stands
 * for all checks without a verdict. There is always at least one row, and the rows' points add up to the exercise's.
 *
 * @param id the check's id, which is unique within an exercise and the same in every run; {@link #REMAINDER_ID} for the remainder row
 * @param claim what the check asserts, as a sentence
 * @param message the reason on one line; empty for a pass
 * @param detail the reason with all details, on several lines
 * @param open whether the points are undecided, so that a person must review the result before they count as zero
 */
record ResultRow(
        String id,
        String claim,
        Outcome verdict,
        String message,
        String detail,
        BigDecimal earned,
        BigDecimal max,
        boolean open) {
    static final String REMAINDER_ID = "the-whole-was-judged";

    private static final String SAFETY = "safety:   if this is broken, the exercise is capped";
    private static final int LONGEST_LINE = 400;
    private static final int LONGEST_TEXT = 4_000;

    static List<ResultRow> of(Scored scored) {
        AttemptResult result = scored.result();
        Points points = scored.points();
        List<ResultRow> rows = new ArrayList<>();
        for (int i = 0; i < result.checks().size(); i++) {
            rows.add(of(result, result.checks().get(i), points.checks().get(i)));
        }
        if (rows.isEmpty() || result.trouble().isPresent() || rows.size() < result.declared()) {
            rows.add(remainderRow(result, points));
        }
        return rows;
    }

    /** The rows for formats that sum them. Missing work is a failed row worth the maximum, and a teacher's override is an extra row. */
    static List<ResultRow> forSummedFormats(Scored scored) {
        boolean isMissing = scored.result().nothingHandedIn() && !scored.is(Adjustment.Flag.OVERRIDDEN);
        List<ResultRow> rows = new ArrayList<>(isMissing ? List.of(missingWorkRow(scored.points())) : of(scored));
        if (scored.is(Adjustment.Flag.OVERRIDDEN)) {
            Points points = scored.points();
            String text = CleanText.line(scored.adjustment().text(), LONGEST_TEXT);
            rows.add(new ResultRow(
                    Points.OVERRIDE,
                    "the points that the teacher has set",
                    points.earned().compareTo(points.max()) == 0 ? Outcome.PASS : Outcome.FAIL,
                    text,
                    text,
                    points.earned(),
                    points.max(),
                    false));
        }
        return rows;
    }

    /** The text about late submission, points that the teacher has set and comments, if there is any. */
    static Optional<String> notes(List<Scored> results) {
        return Optional.of(CleanText.block(Scored.notes(results), LONGEST_TEXT)).filter(text -> !text.isEmpty());
    }

    /** A row for a check that has no verdict in this run, and is known only from an earlier run. */
    static ResultRow notJudged(String id, String claim, BigDecimal max) {
        String why = "not judged this time";
        return new ResultRow(id, claim, Outcome.UNKNOWN, why, why, BigDecimal.ZERO.setScale(2), max, true);
    }

    /** Whether this is the remainder row, and the missing verdicts are not the learner's fault. */
    boolean isUndecidedRemainder() {
        return open && id.equals(REMAINDER_ID);
    }

    private static ResultRow of(AttemptResult result, CheckResult check, CheckPoints points) {
        return new ResultRow(
                CleanText.line(check.id(), LONGEST_LINE),
                CleanText.line(check.claim(), LONGEST_LINE),
                check.verdict(),
                CleanText.line(message(result, check), LONGEST_LINE),
                CleanText.block(detail(result, check, points), LONGEST_TEXT),
                points.earned(),
                points.max(),
                points.open());
    }

    private static ResultRow missingWorkRow(Points points) {
        String why = AttemptResult.NOTHING_HANDED_IN;
        return new ResultRow(
                REMAINDER_ID,
                "an answer was handed in",
                Outcome.FAIL,
                why,
                why,
                BigDecimal.ZERO.setScale(2),
                points.max(),
                false);
    }

    private static ResultRow remainderRow(AttemptResult result, Points points) {
        boolean isLearnersFault = result.trouble().isPresent() && result.blame() == Blame.LEARNER;
        String why = result.trouble()
                .orElseGet(() -> result.checks().size() + " of " + result.declared() + " checks said something");
        List<String> lines = new ArrayList<>(List.of(why));
        lines.addAll(result.limits());
        if (result.trouble().isPresent() && result.blame() == Blame.NOBODY) {
            lines.add("These points stay open until a person has looked, or another version is handed in.");
        } else if (!isLearnersFault) {
            lines.add("This is not the learner's doing; a person should look.");
        }
        return new ResultRow(
                REMAINDER_ID,
                "the whole exercise was judged",
                isLearnersFault ? Outcome.SKIPPED : Outcome.UNKNOWN,
                CleanText.line(why, LONGEST_LINE),
                CleanText.block(String.join("\n", lines), LONGEST_TEXT),
                BigDecimal.ZERO.setScale(2),
                points.rest(),
                !isLearnersFault);
    }

    private static String message(AttemptResult result, CheckResult check) {
        return switch (check.verdict()) {
            case PASS -> "";
            case FAIL -> "expected " + check.expected() + ", but " + check.actual();
            case UNKNOWN -> "nobody can tell: " + check.why();
            case SKIPPED ->
                "not run: "
                        + result.unmetPrerequisite(check)
                                .map(needed -> "depends on '" + needed.id() + "'")
                                .orElse(check.why());
        };
    }

    private static String detail(AttemptResult result, CheckResult check, CheckPoints points) {
        List<String> lines = new ArrayList<>();
        switch (check.verdict()) {
            case PASS -> add(lines, "", check.why());
            case FAIL -> {
                add(lines, "expected: ", check.expected());
                add(lines, "actual:   ", check.actual());
                add(lines, "see:      ", check.see());
                add(lines, "hint:     ", check.hint().orElse(""));
            }
            case UNKNOWN -> {
                add(lines, "nobody can tell: ", check.why());
                add(lines, "next: ", check.see());
                lines.add("This is not the learner's doing; a person should look.");
            }
            case SKIPPED -> lines.add(message(result, check));
        }
        if (points.safety()) {
            lines.add(SAFETY);
        }
        return String.join("\n", lines);
    }

    private static void add(List<String> lines, String label, String text) {
        Optional.of(text).filter(each -> !each.isBlank()).ifPresent(each -> lines.add(label + each));
    }
}
