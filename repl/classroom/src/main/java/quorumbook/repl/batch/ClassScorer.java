package quorumbook.repl.batch;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.repl.grading.gradebook.Assigned;
import quorumbook.repl.grading.gradebook.ClassGrades;
import quorumbook.repl.grading.gradebook.Entries;
import quorumbook.repl.grading.gradebook.Entry;
import quorumbook.repl.grading.gradebook.GradebookFormat;
import quorumbook.repl.grading.gradebook.Scoring;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Overrides;
import quorumbook.repl.grading.term.Term;
import quorumbook.repl.runtime.JavaLevelNotes;

/** Computes the points of a class, for {@code grade} and for its page alike. After a new mark, it repeats only that learner's part. */
final class ClassScorer {
    private final GradeClass group;
    private final List<Intake> intakes;
    private final Store store;
    private final List<String> named;
    private final List<String> notes = new ArrayList<>();
    private final List<AttemptResult> results;
    private final Entries entries;
    private final SubmissionReview review;
    private final List<String> remarksOfRun;
    private final List<String> findingsOfGrader;
    private final Map<String, Entry> rows = new LinkedHashMap<>();
    private Overrides applied = Overrides.none();
    private GradebookFormat.Exercises exercises;

    /** @param remarks on the options and the submitted files */
    ClassScorer(
            List<AttemptResult> stored,
            GradeClass group,
            List<Intake> intakes,
            Store store,
            List<String> remarks,
            GradeListener.Step step)
            throws IOException {
        this.group = group;
        this.intakes = intakes;
        this.store = store;
        GradeRequest request = group.request();
        Rubric rubric = request.rubric();
        named = NamedExercises.in(request.out());
        List<AttemptResult> counting =
                stored.stream().filter(each -> !group.handIns().isCopy(each)).toList();
        results = request.term().equals(Term.NONE) ? counting : namedOnly(counting, named, notes);
        entries = new Entries(
                results,
                group.people(),
                new Scoring(rubric, request.term(), latest -> group.handIns().best(latest, rubric, store)));
        ClassGrades unmarked = entries.withoutMarks();
        remarksOfRun =
                Stream.concat(group.remarks(intakes).stream(), remarks.stream()).toList();
        findingsOfGrader = new ArrayList<>(MixedPoints.remarks(
                unmarked.results().stream().map(Scored::result).toList()));
        findingsOfGrader.addAll(newerJava(unmarked));

        group.doubtfulArrivals(results).ifPresent(findingsOfGrader::add);
        step.next("comparing the programs");
        review = new SubmissionReview(unmarked, new StoredAttempts(store, request.book()), rubric);
        unmarked.entries().forEach(entry -> rows.put(entry.key(), entry.map(review::withNotes)));
        exercises = exercises(List.of());
    }

    /** Also stores what new marks were given for. */
    ClassScores score(Overrides overrides) throws IOException {
        for (String learner : overrides.learnersChangedSince(applied)) {
            rows.computeIfPresent(
                    learner, (key, row) -> entries.of(row.person(), overrides).map(review::withNotes));
        }
        if (!overrides.exercises().equals(applied.exercises())) {
            exercises = exercises(overrides.exercises());
        }
        applied = overrides;
        overrides.saveMemory(exercises.assigned(), group.request().rubric(), store);

        ClassGrades grades =
                new ClassGrades(List.copyOf(rows.values()), group.request().roster());
        Set<String> assigned = Set.copyOf(exercises.assigned());
        List<Scored> shown =
                grades.results(each -> assigned.contains(each.result().exercise()) || each.isForAPerson());
        List<Scored> marked = shown.stream().filter(Scored::isMarked).toList();
        List<String> changed = marked.stream()
                .filter(each -> each.is(Adjustment.Flag.CHANGED))
                .map(ClassScorer::describeChange)
                .toList();
        List<String> findings = new ArrayList<>(findingsOfGrader);
        findings.addAll(review.remarks(marked));
        for (String id : overrides.exercises()) {
            if (!exercises.assigned().contains(id)) {
                findings.add(Message.of("The overrides of {0} count once that exercise is graded.", id));
            }
        }
        GradeClass present = group.with(overrides);
        findings.addAll(group.downloads().remarks(group.request(), present::hasWorkOrMark, named));
        boolean wantsAPerson = present.hasUnmatched()
                || shown.stream().anyMatch(Scored::isForAPerson)
                || !changed.isEmpty()
                || intakes.stream().anyMatch(present::hasUnreadable);
        List<String> remarks = Stream.of(overrides.remarks(), remarksOfRun, findings)
                .flatMap(List::stream)
                .toList();
        return new ClassScores(
                present,
                grades,
                shown,
                exercises,
                notes,
                Stream.concat(changed.stream(), findings.stream()).toList(),
                remarks,
                review.marks(),
                wantsAPerson,
                PointChanges.NONE);
    }

    private static String describeChange(Scored marked) {
        return Message.of(
                "Check the mark of {0} for {1}, which still counts. {2} Confirm it with --web, or edit or delete {3}.",
                marked.result().learner(),
                marked.result().exercise(),
                marked.adjustment().changesText(),
                marked.adjustment().source());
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

    private GradebookFormat.Exercises exercises(List<String> marked) {
        GradeRequest request = group.request();
        Set<String> listed = new HashSet<>(named);
        listed.addAll(request.rubric().listed());
        listed.addAll(marked);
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
}
