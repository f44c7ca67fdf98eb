package quorumbook.repl.grading.term;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.history.Sentence;
import quorumbook.repl.file.Sha256;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;

/**
 * A learner's work on one exercise, with the teacher's mark if there is a mark.
 *
 * @param byGrader the version of the work that counts, with the grader's points after the late rule
 * @param latestResults the learner's latest result from each source of submissions, such as a workbook
 */
public record MarkedWork(Scored byGrader, List<AttemptResult> latestResults, Optional<Mark> mark) {
    MarkedWorkSnapshot snapshot() {
        return new MarkedWorkSnapshot(
                latestResults.stream()
                        .map(AttemptResult::submitted)
                        .filter(text -> !text.isEmpty())
                        .toList(),
                byGrader.points().max(),
                byGrader.needsReview()
                        ? Optional.empty()
                        : Optional.of(byGrader.points().earned()));
    }

    /** A hash of the work and its mark. The marking page sends it back, to identify the state that it has shown. */
    public String version() {
        return Sha256.of(snapshot() + "\n" + mark);
    }

    /** The points that the teacher has set, as text; empty if the teacher has not set points. */
    public String teacherPointsText() {
        return mark.flatMap(Mark::points).map(Score::plain).orElse("");
    }

    public String quotedMark() {
        return mark.map(Mark::quoted).orElse("");
    }

    public String comment() {
        return mark.map(Mark::comment).orElse("");
    }

    /**
     * Creates a mark from the teacher's input. If the points equal the grader's, the mark has no points and only confirms the grader's. But
     * a 0 for missing work is stored as points, because the export for a course site would otherwise have an empty cell.
     *
     * @throws IllegalArgumentException for invalid points or an invalid comment; the message has the learner's name
     */
    public Mark markFromInput(String points, String comment, String name) {
        MarkedWorkSnapshot now = snapshot();
        Optional<BigDecimal> confirmablePoints =
                now.byGrader().filter(any -> !now.submissions().isEmpty());
        Optional<BigDecimal> teacherPoints = OverridesFile.points(
                        points.strip(), byGrader.result().exercise(), now.max(), name)
                .filter(number -> confirmablePoints.stream().noneMatch(each -> each.compareTo(number) == 0));
        return new Mark(teacherPoints, OverridesFile.comment(comment.strip(), name), now);
    }

    /** The mark converted to the current maximum; empty unless it was given for another maximum. */
    public Optional<Mark> rescaled() {
        return mark.filter(old -> !old.basis().hasSameMaxAs(snapshot()))
                .map(old -> new Mark(
                        old.points()
                                .map(each -> old.basis().scaled(each, snapshot().max())),
                        old.comment(),
                        old.basis().rescaledTo(snapshot())));
    }

    /** Applies the mark to the grader's score. {@code source} is the file and line of the mark. */
    Scored scored(String source) {
        Mark given = mark.orElseThrow();
        Adjustment adjustment = byGrader.adjustment()
                .withMark(given.comment(), source, given.basis().changesTo(snapshot()));
        return given.points()
                .map(teacherPoints -> new Scored(
                        byGrader.result(),
                        byGrader.points().setTo(teacherPoints),
                        adjustment.with(note(teacherPoints), Adjustment.Flag.OVERRIDDEN)))
                .orElse(byGrader.with(adjustment));
    }

    private Sentence note(BigDecimal teacherPoints) {
        String points = Score.plain(teacherPoints);
        String earned = Score.plain(byGrader.points().earned());
        if (byGrader.needsReview()) {
            return Sentence.of("The teacher has set the points to {0}; they were open.", points);
        }
        return points.equals(earned)
                ? Sentence.of("The teacher has confirmed these points.")
                : Sentence.of("The teacher has set the points to {0}, in place of {1}.", points, earned);
    }
}
