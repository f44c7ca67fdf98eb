package quorumbook.repl.grading.batch;

import java.io.IOException;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import quorumbook.repl.grading.imports.ClassWork;
import quorumbook.repl.grading.imports.HandIn;
import quorumbook.repl.grading.imports.HandIns;
import quorumbook.repl.grading.imports.Import;
import quorumbook.repl.grading.imports.Imports;
import quorumbook.repl.grading.imports.MoodleAssignment;
import quorumbook.repl.grading.imports.Scopes;
import quorumbook.repl.grading.intake.GradescopeMetadata;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.roster.Matching;
import quorumbook.repl.grading.roster.MoodleRow;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.roster.Person;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.roster.StableIds;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Deadlines;
import quorumbook.repl.grading.term.Overrides;
import quorumbook.repl.grading.term.Term;

/**
 * The class that is graded: its members, their hand-ins, and the teacher's overrides.
 *
 * @param addedImports the imports that this command adds
 * @param fileRemarks what was guessed, left out or not applied in the roster and the term's file
 */
public record GradeClass(
        GradeRequest request,
        ClassWork work,
        List<Import> addedImports,
        People people,
        StableIds ids,
        HandIns handIns,
        Overrides overrides,
        List<String> fileRemarks) {
    /** @throws IllegalArgumentException for a mistake in the teacher's files. Nothing is written. */
    static GradeClass read(GradeRequest request, GradeInput input, Imports imports, List<Import> addedImports)
            throws IOException {
        ClassWork work = new ClassWork(
                new Scopes(imports, request.term(), request.content().exerciseIds()), request.roster());
        People people = people(request, input, work);
        List<String> problems = new ArrayList<>();
        Deadlines deadlines = Deadlines.of(request.term(), people, problems::add);
        // Without a roster these problems are only remarks, because there are no ids to distinguish learners with the
        // same name.
        if (people.matching().isPresent() && !problems.isEmpty()) {
            throw new IllegalArgumentException(problems.get(0));
        }
        List<String> remarks = new ArrayList<>(problems);
        people.matching().ifPresent(each -> remarks.addAll(each.roster().remarks()));
        remarks.addAll(request.term().remarksWith(deadlines.unmatchedExtensions()));
        GradeClass gradeClass = new GradeClass(
                request,
                work,
                addedImports,
                people,
                new StableIds(people),
                new HandIns(work.handIns(), deadlines),
                readOverrides(request, people),
                remarks);
        work.moodleAssignments().forEach(gradeClass::grantExtensions);
        request.gradescope().ifPresent(gradeClass::grantExtensions);
        return gradeClass;
    }

    private static People people(GradeRequest request, GradeInput input, ClassWork work) throws IOException {
        Set<String> keys = work.keys();
        if (work.imports().needMigration()) {
            keys.addAll(Store.learners(request.out()));
        }
        Optional<Roster> roster = work.participants().roster();
        Map<String, Identity> withoutWork = new HashMap<>();
        // Without a roster, only the classroom knows the learners who have handed in nothing.
        if (roster.isEmpty() && !request.term().equals(Term.NONE)) {
            input.classes().forEach(each -> withoutWork.putAll(each.learnersWithoutWork()));
            withoutWork.keySet().removeAll(keys);
            keys.addAll(withoutWork.keySet());
        }
        Learners stored =
                input.learners().withStudents(Learners.in(request.out()).students());
        return People.of(work.learners(stored).mergedWith(new Learners(withoutWork, Map.of())), keys, roster);
    }

    private void grantExtensions(MoodleAssignment moodleAssignment) {
        for (Assignment assignment : request.term().findByExercise(moodleAssignment.exercises())) {
            for (MoodleRow row : moodleAssignment.rows().values()) {
                row.ownDue()
                        .in(assignment.due().getZone())
                        .ifPresent(due -> person(row)
                                .ifPresent(person -> handIns.deadlines().extend(person, assignment, due)));
            }
        }
    }

    private void grantExtensions(GradescopeMetadata metadata) {
        for (Assignment assignment : request.assignments()) {
            metadata.dueTimes().stream()
                    .flatMap(time -> time.in(assignment.due().getZone()).stream())
                    .forEach(due ->
                            people.all().forEach(person -> handIns.deadlines().extend(person, assignment, due)));
        }
    }

    static Overrides readOverrides(GradeRequest request, People people) {
        return Overrides.in(request.out(), people, request.content().exerciseIds(), request.rubric());
    }

    GradeClass with(Overrides newOverrides) {
        return new GradeClass(request, work, addedImports, people, ids, handIns, newOverrides, fileRemarks);
    }

    /** The teacher's roster together with the students of Moodle's worksheets. */
    public Optional<Roster> roster() {
        return people.matching().map(Matching::roster);
    }

    public Optional<Matching> matching() {
        return people.matching();
    }

    Optional<Person> person(MoodleRow row) {
        return work.participants().student(row.cells().participant()).flatMap(people::of);
    }

    SiteSelection siteSelection() {
        return new SiteSelection(request, downloadedExercises(), handIns.deadlines());
    }

    /** The exercises of this command's downloads and worksheets, without those that the teacher has not named. */
    List<String> downloadedExercises() {
        return addedImports.stream()
                .filter(each -> each.kind() == Import.Kind.DOWNLOAD || each.kind() == Import.Kind.WORKSHEET)
                .flatMap(each -> work.scopes().namedExercises(each).stream())
                .filter(id ->
                        !request.isNamedByTeacher() || request.wantedExercises().contains(id))
                .distinct()
                .toList();
    }

    /** The arrival time of each learner's first work for the assignment, where that time is known. */
    public Collection<ZonedDateTime> firstArrivals(Assignment assignment) {
        Map<String, ZonedDateTime> first = new HashMap<>();
        work.handIns().stream()
                .filter(each -> each.hasText() && assignment.exercises().contains(each.exercise()))
                .forEach(each -> each.arrival()
                        .in(assignment.due().getZone())
                        .ifPresent(time ->
                                first.merge(each.learner(), time, BinaryOperator.minBy(Comparator.naturalOrder()))));
        return first.values();
    }

    /** The members' hand-ins that earn no points, such as drafts, where the member has no text that counts for that exercise. */
    List<HandIn> uncountedHandIns() {
        return work.ungradedHandIns().stream()
                .filter(each -> people.owner(each.learner())
                        .filter(person -> person.keys().stream()
                                .allMatch(key -> handIns.texts(key, each.exercise())
                                        .findAny()
                                        .isEmpty()))
                        .isPresent())
                .toList();
    }

    /** The hand-ins whose text needs a verdict. */
    List<HandIn> toJudge() {
        Set<String> course = Set.copyOf(request.content().exerciseIds());
        return Stream.concat(handIns.candidates(), uncountedHandIns().stream())
                .filter(each -> course.contains(each.exercise()) && isMember(each.learner()))
                .toList();
    }

    boolean isAdded(Import source) {
        return addedImports.stream().anyMatch(each -> each.number() == source.number());
    }

    /** False for a learner who was removed from the class. */
    boolean isMember(String learner) {
        return people.owner(learner).isPresent();
    }

    boolean isUnmarked(HandIn handIn) {
        return people.owner(handIn.learner())
                .filter(person -> !overrides.has(person, handIn.exercise()))
                .isPresent();
    }

    boolean hasUnmatched() {
        return people.matching().filter(each -> !each.unmatched().isEmpty()).isPresent();
    }
}
