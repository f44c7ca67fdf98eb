package quorumbook.repl.batch;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.repl.grading.gradebook.ClassGrades;
import quorumbook.repl.grading.gradebook.Entry;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.report.SubmissionMark;
import quorumbook.repl.grading.rubric.Scored;

/**
 * The points of a class, from the results of this run and of earlier ones.
 *
 * @param shown the results of the assigned exercises, and any others that are open
 * @param notes what was left out of the totals
 * @param findings the remarks that follow from the grades
 * @param remarks all that the class report lists. Marks to check again are on its list to read instead.
 * @param marks by the id of the attempt
 * @param wantsAPerson whether points are open, or a submission is unmatched, unreadable or changed since its mark
 */
public record ClassScores(
        GradeClass group,
        ClassGrades grades,
        List<Scored> shown,
        GradebookFormat.Exercises exercises,
        List<String> notes,
        List<String> findings,
        List<String> remarks,
        Map<String, Set<SubmissionMark>> marks,
        boolean wantsAPerson) {

    public GradeRequest request() {
        return group.request();
    }

    public List<String> allRemarks() {
        return Stream.concat(remarks.stream(), findings.stream()).distinct().toList();
    }

    /** By the learner's key. */
    Map<String, Entry> rows() {
        return grades.entries().stream().collect(Collectors.toMap(Entry::key, entry -> entry));
    }
}
