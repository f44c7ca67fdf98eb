package quorumbook.repl.grading.term;

import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import quorumbook.labs.history.Sentence;
import quorumbook.repl.course.DueTime;
import quorumbook.repl.grading.intake.Arrival;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.roster.Person;
import quorumbook.repl.grading.rubric.Adjustment;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;

/**
 * Each learner's due times, including extensions, and the penalty for late work. The {@code learner} parameters accept any key (identifier)
 * of a {@link Person}. The {@link Term} is the teacher's schedule of assignments.
 */
public final class Deadlines {

    private final Term term;
    private final Map<ExtensionKey, ZonedDateTime> extensions = new HashMap<>();
    private final List<Assignment.Extension> unmatchedExtensions = new ArrayList<>();
    private final Map<Assignment.Extension, Person> students = new HashMap<>();

    private record ExtensionKey(String learner, String assignment) {}

    private Deadlines(Term term) {
        this.term = term;
    }

    /** @param problems receives a message for each extension that matches several people; such an extension is ignored */
    public static Deadlines of(Term term, People people, Consumer<String> problems) {
        Deadlines deadlines = new Deadlines(term);
        for (Assignment assignment : term.assignments()) {
            for (Assignment.Extension extension : assignment.extensions()) {
                try {
                    people.find(extension.student(), extension.where())
                            .ifPresentOrElse(
                                    person -> deadlines.grant(extension, person, assignment),
                                    () -> deadlines.unmatchedExtensions.add(extension));
                } catch (IllegalArgumentException e) {
                    problems.accept(String.valueOf(e.getMessage()));
                }
            }
        }
        return deadlines;
    }

    private void grant(Assignment.Extension extension, Person person, Assignment assignment) {
        students.put(extension, person);
        extend(person, assignment, extension.due());
    }

    /** Extends the person's due time for the assignment. Of several due times, the latest applies. */
    public void extend(Person person, Assignment assignment, ZonedDateTime due) {
        if (!due.isAfter(assignment.due())) {
            return;
        }
        // Include key(), because a student without a submission is identified only by the key of their roster row.
        Stream.concat(Stream.of(person.key()), person.keys().stream())
                .forEach(key -> extensions.merge(
                        new ExtensionKey(key, assignment.name()),
                        due,
                        (one, other) -> one.isAfter(other) ? one : other));
    }

    /** The names under which the term file grants extensions to this person. */
    public List<String> namesOf(Person person) {
        return students.keySet().stream()
                .filter(each -> person.equals(students.get(each)))
                .map(Assignment.Extension::student)
                .distinct()
                .sorted()
                .toList();
    }

    public boolean hasExtensionInTermFile(Person person, Assignment assignment) {
        return assignment.extensions().stream().anyMatch(each -> person.equals(students.get(each)));
    }

    /** The extensions that match no student of this class. The term file may be shared by several sections of a course. */
    public List<Assignment.Extension> unmatchedExtensions() {
        return List.copyOf(unmatchedExtensions);
    }

    public Term term() {
        return term;
    }

    public ZonedDateTime due(String learner, Assignment assignment) {
        return extensions.getOrDefault(new ExtensionKey(learner, assignment.name()), assignment.due());
    }

    /**
     * The delay in days, rounded up, from the end of the minute in which the work was due. Work that a course site has flagged as late is
     * one day late. Work with an unknown arrival time is not late.
     */
    public long daysLate(String learner, String exercise, Arrival arrival) {
        if (arrival.kind() == Arrival.Kind.MARKED_LATE) {
            return 1;
        }
        return term.findByExercise(exercise)
                .flatMap(assignment -> {
                    ZonedDateTime end = due(learner, assignment).plusMinutes(1);
                    return arrival.in(assignment.due().getZone())
                            .filter(time -> !time.isBefore(end))
                            .map(time -> ChronoUnit.DAYS.between(end, time) + 1);
                })
                .orElse(0L);
    }

    /** Flags the result as late if the submission arrived late, and deducts points according to the late rule. */
    public Scored apply(Arrival arrival, Scored scored) {
        String learner = scored.result().learner();
        long days = daysLate(learner, scored.result().exercise(), arrival);
        Optional<Assignment> assignment = term.findByExercise(scored.result().exercise());
        // Without an arrival time, it is unknown whether the work arrived within the extension.
        boolean mayBeWithinExtension = arrival.kind() == Arrival.Kind.MARKED_LATE
                && assignment
                        .filter(each -> extensions.containsKey(new ExtensionKey(learner, each.name())))
                        .isPresent();
        if (days == 0 || mayBeWithinExtension) {
            return scored;
        }
        Optional<Sentence> times = assignment.flatMap(each -> arrival.in(
                        each.due().getZone())
                .map(time -> Sentence.of(
                        "Late: handed in {0}, due {1}.", DueTime.format(time), DueTime.format(due(learner, each)))));
        Adjustment late = scored.adjustment()
                .with(times.orElse(Sentence.of("The course site marks this as late.")), Adjustment.Flag.LATE);
        int percent = assignment.map(each -> each.late().percentAfter(days)).orElse(0);
        return percent == 0
                ? scored.with(late)
                : new Scored(
                        scored.result(),
                        scored.points().reducedBy(percent),
                        late.with(Sentence.of(
                                "The late rule takes {0}% off {1} points.",
                                percent, Score.plain(scored.points().earned()))));
    }
}
