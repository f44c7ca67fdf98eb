package quorumbook.repl.batch;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Book;
import quorumbook.repl.grading.intake.Handed;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.roster.LastingIds;
import quorumbook.repl.grading.roster.Matching;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.run.Paper;
import quorumbook.repl.grading.run.Results;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Deadlines;
import quorumbook.repl.grading.term.HandIns;
import quorumbook.repl.grading.term.Overrides;

/**
 * Who is in the class that is graded, what they were given, and what the teacher has decided.
 *
 * @param fileRemarks what was guessed, left out or not applied in the roster and the term's file
 */
record GradeClass(
        GradeRequest request,
        People people,
        LastingIds ids,
        AssignedDownloads downloads,
        HandIns handIns,
        Overrides overrides,
        List<String> fileRemarks) {

    /** @throws IllegalArgumentException for a mistake in the teacher's files. Nothing is written. */
    static GradeClass read(GradeRequest request, People people, AssignedDownloads downloads) {
        List<String> problems = new ArrayList<>();
        Deadlines deadlines = Deadlines.of(request.term(), people, problems::add);
        // Without a roster, no id can tell namesakes apart.
        if (people.matching().isPresent() && !problems.isEmpty()) {
            throw new IllegalArgumentException(problems.get(0));
        }
        List<String> remarks = new ArrayList<>(problems);
        people.matching().ifPresent(each -> remarks.addAll(each.roster().remarks()));
        remarks.addAll(request.term().remarksWith(deadlines.unused()));
        return new GradeClass(
                request,
                people,
                new LastingIds(people),
                downloads,
                HandIns.in(request.out(), deadlines),
                readOverrides(request, people),
                remarks);
    }

    static Overrides readOverrides(GradeRequest request, People people) {
        return Overrides.in(request.out(), people, request.book().exerciseIds(), request.rubric());
    }

    GradeClass with(Overrides others) {
        return new GradeClass(request, people, ids, downloads, handIns, others, fileRemarks);
    }

    /** If {@code --term} was forgotten, nobody gets a 0 for each exercise of the course that was never assigned. */
    private List<LessonId> toGrade(List<Intake> intakes) throws IOException {
        List<LessonId> wanted = request.wanted().stream().map(LessonId::of).toList();
        if (!request.named().isEmpty() || !HandIns.hadTerm(request.out())) {
            return wanted;
        }
        List<String> named = NamedExercises.in(request.out());
        return wanted.stream()
                .filter(id -> named.contains(id.toString())
                        || intakes.stream()
                                .anyMatch(each -> each.exercises().get(id.toString()) instanceof Handed.Text))
                .toList();
    }

    /** A replaced version is judged too if it may earn more than the latest one. */
    WorkPlan plan(List<Intake> intakes, long seed, Results results) throws IOException {
        Book book = request.book();
        List<Paper> replaced = intakes.stream()
                .flatMap(intake -> handIns.replacedCandidates(intake).stream()
                        .map(each -> WorkPlan.paper(intake, LessonId.of(each.exercise()), each.text(), seed, book)))
                .toList();
        return WorkPlan.of(intakes, toGrade(intakes), seed, book, results)
                .withReplaced(replaced)
                .withoutMissing(
                        (learner, id) -> request.term().with(id).isPresent() && downloads.leaveOut(learner, id));
    }

    /** Whether that key is a course site's, and this run grades the exercise from its assignment's download. */
    boolean isDownloaded(String learner, String exercise) {
        return downloads.of(exercise).findAny().isPresent()
                && request.wanted().contains(exercise)
                && people.isFromCourseSite(learner);
    }

    SiteSelection forSites() {
        return new SiteSelection(request, downloads, handIns.deadlines());
    }

    /** Names the work whose arrival may be that of a later week's upload, as releases up to 1.10.0 stored it. */
    Optional<String> doubtfulArrivals(List<AttemptResult> results) {
        List<String> doubtful = results.stream()
                .filter(each -> isDownloaded(each.learner(), each.exercise())
                        && handIns.hasUnconfirmed(each.learner(), each.exercise()))
                .map(each -> each.learner() + " (" + each.exercise() + ")")
                .toList();
        return doubtful.isEmpty()
                ? Optional.empty()
                : Optional.of(Message.of(
                        "An earlier run has stored hand-ins that this download does not have: {0}. If they came with another week's download, their points may be wrong. Then delete {1}, and grade each download again with its --assignment. Marks are kept.",
                        Remarks.some(doubtful), request.out().resolve("hand-ins.json")));
    }

    /** @throws IllegalArgumentException if the teacher's files have changed so that the stored results no longer suffice */
    void requireJudged(GradeRequest judged, List<Intake> intakes, Store store) {
        boolean lacksExercise = !judged.wanted().containsAll(request.wanted());
        boolean lacksExtended = request.wanted().stream()
                .anyMatch(id ->
                        request.rubric().asksForExtended(id) && !judged.rubric().asksForExtended(id));
        boolean lacksVersion = intakes.stream()
                .anyMatch(intake -> handIns.replacedCandidates(intake).stream()
                        .anyMatch(each -> store.judged(
                                        intake.learner(),
                                        each.exercise(),
                                        each.text().sha256())
                                .isEmpty()));
        if (lacksExercise || lacksExtended || lacksVersion) {
            throw new IllegalArgumentException(
                    Message.of(
                            "The term or the rubric now counts work that has not been judged. Press Ctrl-C in the terminal, and repeat the grade command."));
        }
    }

    /** Leaves out the results of learners who were removed from the class. */
    List<AttemptResult> ofMembers(List<AttemptResult> results) {
        return results.stream()
                .filter(each -> people.owner(each.learner()).isPresent())
                .toList();
    }

    List<String> remarks(List<Intake> intakes) {
        List<String> remarks = new ArrayList<>(fileRemarks);

        people.matching().map(Matching::remarks).ifPresent(remarks::addAll);
        List<String> undated = intakes.stream()
                .filter(handIns::lacksATime)
                .map(Intake::learner)
                .toList();
        if (!undated.isEmpty()) {
            remarks.add(Message.of(
                    "--term: Work without a known time counts as punctual. For Moodle, give the grading worksheet as --roster. This concerns {0}.",
                    Remarks.some(undated)));
        }
        return remarks;
    }

    boolean hasWorkOrMark(String learner, String exercise) {
        return people.owner(learner).stream()
                .allMatch(person -> overrides.has(person, exercise)
                        || person.keys().stream().anyMatch(key -> handIns.has(key, exercise)));
    }

    boolean hasUnmatched() {
        return people.matching().filter(each -> !each.unmatched().isEmpty()).isPresent();
    }

    /** Something unreadable needs a person even where an earlier verdict still counts, until the teacher has written a line on it. */
    boolean hasUnreadable(Intake intake) {
        return people.owner(intake.learner())
                .filter(person -> intake.exercises().entrySet().stream()
                        .anyMatch(each ->
                                !(each.getValue() instanceof Handed.Text) && !overrides.has(person, each.getKey())))
                .isPresent();
    }
}
