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
import quorumbook.repl.grading.term.Assignment;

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
        boolean wantsAPerson,
        PointChanges changes) {
    ClassScores with(PointChanges others) {
        return new ClassScores(group, grades, shown, exercises, notes, findings, remarks, marks, wantsAPerson, others);
    }

    /** The same exercises, of which only those for a course site's files are current. */
    GradebookFormat.Exercises forSites() {
        List<Assignment> exported = group.forSites().assignments();
        List<String> current = exercises.current().stream()
                .filter(id -> request().term().with(id).stream().allMatch(exported::contains))
                .toList();
        return new GradebookFormat.Exercises(exercises.assigned(), current, exercises.assignments());
    }

    public GradeRequest request() {
        return group.request();
    }

    public List<String> allRemarks() {
        return Stream.of(changes.sentences(), remarks, findings)
                .flatMap(List::stream)
                .distinct()
                .toList();
    }

    /** By the learner's key. */
    Map<String, Entry> rows() {
        return grades.entries().stream().collect(Collectors.toMap(Entry::key, entry -> entry));
    }
}
