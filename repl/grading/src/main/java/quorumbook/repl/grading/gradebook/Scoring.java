package quorumbook.repl.grading.gradebook;

import java.util.List;
import java.util.function.Function;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.term.Term;

/**
 * The rules that turn results into points.
 *
 * @param bestVersion chooses and scores the version that counts, given the latest result of each of a learner's workbooks (several if the
 *     teacher has merged them in the classroom)
 */
public record Scoring(Rubric rubric, Term term, Function<List<AttemptResult>, Scored> bestVersion) {
    /** Scores by the rubric alone, without late rules. */
    public static Scoring of(Rubric rubric) {
        return new Scoring(rubric, Term.NONE, latest -> rubric.scored(latest.get(0)));
    }
}
