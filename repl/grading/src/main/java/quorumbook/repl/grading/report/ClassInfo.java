package quorumbook.repl.grading.report;

import java.util.List;
import java.util.Map;
import java.util.Set;
import quorumbook.repl.grading.facts.Question;
import quorumbook.repl.grading.facts.Questions;
import quorumbook.repl.grading.rubric.Total;

/**
 * The data about a class, besides its results, that the report's pages show.
 *
 * @param order the ids of the exercises, in the course's order
 * @param assigned the exercises that have a column and count for the totals
 * @param names by the learner's key; a learner without a name is shown by their key
 * @param remarks the grader's notes for the teacher
 * @param assignments the groups of exercises that have a subtotal
 * @param marks the reasons to read each submission, such as left-out code, by the id of its attempt
 * @param warnings for the top of the report
 * @param imports a sentence about each import of submissions
 * @param questions the open ones
 * @param details by the learner's key
 */
public record ClassInfo(
        List<String> order,
        Set<String> assigned,
        Map<String, String> names,
        List<String> remarks,
        List<Total> assignments,
        Map<String, Set<SubmissionMark>> marks,
        List<String> warnings,
        List<String> imports,
        List<Question> questions,
        List<Questions.Answered> answers,
        Map<String, Details> details) {
    /** @param id such as an email address; may be empty */
    public record Details(String id, List<String> teams) {}

    public ClassInfo(
            List<String> order,
            Set<String> assigned,
            Map<String, String> names,
            List<String> remarks,
            List<Total> assignments,
            Map<String, Set<SubmissionMark>> marks) {
        this(order, assigned, names, remarks, assignments, marks, List.of(), List.of(), List.of(), List.of(), Map.of());
    }

    public ClassInfo {
        order = List.copyOf(order);
        assigned = Set.copyOf(assigned);
        names = Map.copyOf(names);
        remarks = List.copyOf(remarks);
    }

    /** A copy for the page of one learner or group, without the other names, the remarks, the warnings, the imports and the questions. */
    public ClassInfo forOneLearner(String learner, String name) {
        return new ClassInfo(order, assigned, Map.of(learner, name), List.of(), assignments, marks);
    }

    String name(String learner) {
        return names.getOrDefault(learner, learner);
    }
}
