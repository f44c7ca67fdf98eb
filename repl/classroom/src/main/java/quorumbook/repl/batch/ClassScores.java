package quorumbook.repl.batch;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.gradebook.Assigned;
import quorumbook.repl.grading.gradebook.ClassGrades;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.gradebook.Scoring;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.report.SubmissionMark;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Term;
import quorumbook.repl.runtime.JavaLevelNotes;

/**
 * The points of a class, from the results of this run and of earlier ones.
 *
 * @param notes what was left out of the totals
 * @param findings the remarks that follow from the grades
 * @param marks by the id of the attempt
 * @param wantsAPerson whether points are open, or a submission is unmatched, unreadable or changed since its override
 */
public record ClassScores(
        ClassGrades grades,
        GradebookFormat.Exercises exercises,
        List<String> notes,
        List<String> findings,
        Map<String, Set<SubmissionMark>> marks,
        boolean wantsAPerson) {

    static ClassScores of(
            List<AttemptResult> stored, GradeClass group, List<Intake> intakes, Store store, GradeListener.Step step)
            throws IOException {
        GradeRequest request = group.request();
        Rubric rubric = request.rubric();
        List<String> named = NamedExercises.in(request.out());
        List<String> notes = new ArrayList<>();
        List<AttemptResult> results = counted(stored, request, notes);
        ClassGrades grades = grades(results, group, store);
        GradebookFormat.Exercises exercises = exercises(results, named, group);
        List<String> changed = changedSinceOverride(grades);
        List<String> findings = new ArrayList<>(changed);
        findings.addAll(MixedPoints.remarks(
                grades.results().stream().map(each -> each.result()).toList()));
        findings.addAll(newerJava(grades));
        step.next("comparing the programs");
        SubmissionReview review = new SubmissionReview(grades, new StoredAttempts(store, request.book()), rubric);
        findings.addAll(review.remarks());
        for (String id : group.overrides().exercises()) {
            if (!exercises.assigned().contains(id)) {
                findings.add(Message.of("The overrides of {0} count once that exercise is graded.", id));
            }
        }
        boolean wantsAPerson = group.hasUnmatched()
                || grades.open() > 0
                || !changed.isEmpty()
                || intakes.stream().anyMatch(group::hasUnreadable);
        return new ClassScores(grades.map(review::withNotes), exercises, notes, findings, review.marks(), wantsAPerson);
    }

    /** Only the points, which is quick because no receipt is read. */
    static ClassGrades grades(List<AttemptResult> counted, GradeClass group, Store store) {
        Rubric rubric = group.request().rubric();
        Scoring scoring = new Scoring(
                rubric,
                group.request().term(),
                latest -> group.handIns().best(latest, rubric, store),
                group.overrides());
        return ClassGrades.of(counted, group.people(), scoring);
    }

    static List<AttemptResult> counted(List<AttemptResult> stored, GradeRequest request, List<String> notes)
            throws IOException {
        return request.term().equals(Term.NONE) ? stored : namedOnly(stored, NamedExercises.in(request.out()), notes);
    }

    /** With a term, what a run without it has graded besides the assignments changes no total. */
    private static List<AttemptResult> namedOnly(List<AttemptResult> stored, List<String> named, List<String> notes) {
        List<String> others = stored.stream()
                .filter(each ->
                        !named.contains(each.exercise()) && !each.submitted().isEmpty())
                .map(AttemptResult::exercise)
                .distinct()
                .sorted()
                .toList();
        if (!others.isEmpty()) {
            notes.add(Message.of(
                    "A run without --term has also graded {0}. To include that work, name it with --assignment or --exercise.",
                    Remarks.some(others)));
        }
        return stored.stream().filter(each -> named.contains(each.exercise())).toList();
    }

    private static GradebookFormat.Exercises exercises(
            List<AttemptResult> results, List<String> named, GradeClass group) {
        GradeRequest request = group.request();
        Set<String> listed = new HashSet<>(named);
        listed.addAll(request.rubric().listed());
        listed.addAll(group.overrides().exercises());
        Set<String> shown = Assigned.among(group.ofMembers(results), listed);
        List<String> assigned = Stream.concat(request.book().exerciseIds().stream(), shown.stream())
                .filter(shown::contains)
                .distinct()
                .toList();
        return new GradebookFormat.Exercises(
                assigned,
                request.named().isEmpty()
                        ? assigned
                        : assigned.stream().filter(request.named()::contains).toList(),
                request.term().assignments().stream()
                        .filter(each -> shown.containsAll(each.exercises()))
                        .map(Assignment::total)
                        .toList());
    }

    private static List<String> newerJava(ClassGrades grades) {
        List<String> remarks = new ArrayList<>();
        for (Scored each : grades.results()) {
            AttemptResult result = each.result();
            List<String> notes =
                    result.limits().stream().filter(JavaLevelNotes::isOne).toList();
            if (!notes.isEmpty()) {
                remarks.add(Message.of(
                        "The submission of {0} for {1} uses newer Java: {2}. To have it judged again, delete its folder in receipts.",
                        result.learner(), result.exercise(), String.join("; ", notes)));
            }
        }
        return remarks;
    }

    private static List<String> changedSinceOverride(ClassGrades grades) {
        return grades.results().stream()
                .filter(each -> each.is(Adjustment.Flag.CHANGED))
                .map(each -> Message.of(
                        "The submission of {0} for {1} has changed since its line in {2}. The line still counts; edit its points or comment to confirm it, or delete it.",
                        each.result().learner(),
                        each.result().exercise(),
                        each.adjustment().source()))
                .toList();
    }
}
