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
 * @param latest the learner's latest result from each source of submissions, such as a workbook
 */
public record MarkedWork(Scored byGrader, List<AttemptResult> latest, Optional<Mark> mark) {
    Basis basis() {
        return new Basis(
                latest.stream()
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
        return Sha256.of(basis() + "\n" + mark);
    }

    /** The points that the teacher has set, as text; empty if the teacher has not set points. */
    public String setPoints() {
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
        Basis now = basis();
        Optional<BigDecimal> confirming =
                now.byGrader().filter(any -> !now.submissions().isEmpty());
        Optional<BigDecimal> set = OverridesFile.points(
                        points.strip(), byGrader.result().exercise(), now.max(), name)
                .filter(number -> confirming.stream().noneMatch(each -> each.compareTo(number) == 0));
        return new Mark(set, OverridesFile.comment(comment.strip(), name), now);
    }

    /** The mark converted to the current maximum; empty unless it was given for another maximum. */
    public Optional<Mark> rescaled() {
        return mark.filter(old -> !old.basis().hasMaxOf(basis()))
                .map(old -> new Mark(
                        old.points().map(each -> old.basis().scaled(each, basis().max())),
                        old.comment(),
                        old.basis().rescaledTo(basis())));
    }

    /** Applies the mark to the grader's score. {@code source} is the file and line of the mark. */
    Scored scored(String source) {
        Mark given = mark.orElseThrow();
        Adjustment adjustment = byGrader.adjustment()
                .withMark(given.comment(), source, given.basis().changesTo(basis()));
        return given.points()
                .map(set -> new Scored(
                        byGrader.result(),
                        byGrader.points().setTo(set),
                        adjustment.with(note(set), Adjustment.Flag.OVERRIDDEN)))
                .orElse(byGrader.with(adjustment));
    }

    private Sentence note(BigDecimal set) {
        String points = Score.plain(set);
        String earned = Score.plain(byGrader.points().earned());
        if (byGrader.needsReview()) {
            return Sentence.of("The teacher has set the points to {0}; they were open.", points);
        }
        return points.equals(earned)
                ? Sentence.of("The teacher has confirmed these points.")
                : Sentence.of("The teacher has set the points to {0}, in place of {1}.", points, earned);
    }
}
