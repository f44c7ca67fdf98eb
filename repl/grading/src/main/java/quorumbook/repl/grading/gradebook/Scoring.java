package quorumbook.repl.grading.gradebook;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import quorumbook.repl.grading.facts.Question;
import quorumbook.repl.grading.facts.Questions;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.roster.Person;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.term.Term;

/**
 * The rules that turn results into points.
 *
 * @param bestVersion chooses and scores the version that counts, given the latest result of each of a learner's workbooks (several if the
 *     teacher has merged them in the classroom)
 * @param doubts gives the open questions about the class that could change this person's points for this result
 */
public record Scoring(
        Rubric rubric,
        Term term,
        Function<List<AttemptResult>, Scored> bestVersion,
        BiFunction<Person, Scored, List<Question>> doubts,
        Questions questions) {}
