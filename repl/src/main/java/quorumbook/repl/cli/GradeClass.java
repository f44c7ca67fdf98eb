package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Book;
import quorumbook.repl.grading.gradebook.Scoring;
import quorumbook.repl.grading.intake.Handed;
import quorumbook.repl.grading.intake.Intake;
import quorumbook.repl.grading.result.AttemptResult;
import quorumbook.repl.grading.roster.Matching;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.run.Paper;
import quorumbook.repl.grading.run.Roll;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Deadlines;
import quorumbook.repl.grading.term.HandIns;
import quorumbook.repl.grading.term.Overrides;
import quorumbook.repl.grading.term.Term;

/**
 * Who is in the class that is graded, what they were given, and what the teacher has decided.
 *
 * @param exercises those that the options of this run name; empty if it grades the whole course
 * @param fileRemarks what was guessed, left out or not applied in the teacher's files
 */
record GradeClass(
        People people,
        List<String> exercises,
        Term term,
        HandIns handIns,
        Overrides overrides,
        List<String> fileRemarks) {

    /** @throws IllegalArgumentException for a mistake in the teacher's files. Nothing is written. */
    static GradeClass read(Path out, People people, List<String> exercises, Term term, Book book, Rubric rubric) {
        List<String> problems = new ArrayList<>();
        Deadlines deadlines = Deadlines.of(term, people, problems::add);
        // Without a roster, no id can tell namesakes apart.
        if (people.matching().isPresent() && !problems.isEmpty()) {
            throw new IllegalArgumentException(problems.get(0));
        }
        List<String> remarks = new ArrayList<>(problems);
        people.matching().ifPresent(each -> remarks.addAll(each.roster().remarks()));
        remarks.addAll(term.remarksWith(deadlines.unused()));
        Overrides overrides = Overrides.in(out, people, Exercises.ids(Exercises.all(book)), rubric, remarks::add);
        return new GradeClass(people, exercises, term, HandIns.in(out, deadlines), overrides, remarks);
    }

    /** If {@code --term} was forgotten, nobody gets a 0 for each exercise of the course that was never assigned. */
    List<LessonId> toGrade(List<LessonId> wanted, List<Intake> intakes, Path out) throws IOException {
        if (!handIns.hasLostItsTerm() || !exercises.isEmpty()) {
            return wanted;
        }
        List<String> named = NamedExercises.in(out);
        return wanted.stream()
                .filter(id -> named.contains(id.toString())
                        || intakes.stream()
                                .anyMatch(each -> each.exercises().get(id.toString()) instanceof Handed.Text))
                .toList();
    }

    /** Stores what later runs need to know of this one. It comes before judging, which may be interrupted. */
    void record(List<Intake> intakes, Path out, Store store) throws IOException {
        List<AttemptResult> earlier = store.latest();
        NamedExercises.keep(out, store, exercises);
        handIns.record(intakes, earlier, store);
        overrides.record(intakes, earlier, out, store);
    }

    /** The replaced versions that have to be judged besides the latest ones. */
    List<Paper> replaced(List<Intake> intakes, long seed, Book book) {
        return intakes.stream()
                .flatMap(intake -> handIns.replacedCandidates(intake).stream()
                        .map(each -> Roll.paper(intake, LessonId.of(each.exercise()), each.text(), seed, book)))
                .toList();
    }

    Scoring scoring(Rubric rubric, Store store) {
        return new Scoring(rubric, term, latest -> handIns.best(latest, rubric, store), overrides);
    }

    List<String> remarks(List<Intake> intakes) {
        List<String> remarks = new ArrayList<>(fileRemarks);
        if (handIns.hasLostItsTerm()) {
            remarks.add(
                    "--term: An earlier run had it and this one does not, so no due time or late rule applies now.");
        }
        people.matching().map(Matching::remarks).ifPresent(remarks::addAll);
        List<String> undated = intakes.stream()
                .filter(handIns::lacksATime)
                .map(Intake::learner)
                .toList();
        if (!undated.isEmpty()) {
            remarks.add(Message.of(
                    "--term: Work without a known time counts as punctual. For Moodle, give the grading worksheet as --roster. This concerns {0}.",
                    GradeNotes.some(undated)));
        }
        return remarks;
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
