package quorumbook.repl.grading.gradebook;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.roster.Person;
import quorumbook.repl.grading.roster.Student;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;
import quorumbook.repl.grading.term.MarkedWork;

/**
 * One row of the gradebook.
 *
 * @param results by exercise
 * @param work by exercise, the learner's work and the teacher's mark, from which each result was computed
 * @param absentExercises the exercises for which no import has this person, and the teacher has set no points
 */
public record Entry(
        Person person, Map<String, Scored> results, Map<String, MarkedWork> work, Set<String> absentExercises) {
    public Entry {
        results = Map.copyOf(results);
        absentExercises = Set.copyOf(absentExercises);
    }

    public Entry map(UnaryOperator<Scored> change) {
        Map<String, Scored> changed = new HashMap<>(results);
        changed.replaceAll((exercise, scored) -> change.apply(scored));
        return new Entry(person, changed, work, absentExercises);
    }

    /** A copy in which these exercises also count as absent, so that their cells are empty in a file for Canvas or Moodle. */
    public Entry withAbsent(List<String> moreExercises) {
        return new Entry(
                person,
                results,
                work,
                Stream.concat(absentExercises.stream(), moreExercises.stream()).collect(Collectors.toSet()));
    }

    public String key() {
        return person.key();
    }

    public String name() {
        return person.name();
    }

    Optional<Student> student() {
        return person.student();
    }

    /** The sum over these exercises; empty if some of the points are undecided, or if none of the exercises has a result. */
    Optional<BigDecimal> points(List<String> exercises) {
        List<Scored> selectedResults = resultsFor(exercises).toList();
        Score total = Score.sum(selectedResults);
        return selectedResults.isEmpty() || total.needsReview() ? Optional.empty() : Optional.of(total.earned());
    }

    /**
     * The points to import into Canvas or Moodle. Like {@link #points}, but also empty without a submission, because the download of
     * submissions may be partial and the import cannot be undone.
     */
    public Optional<BigDecimal> pointsForCourseSite(List<String> exercises) {
        return absentExercises.containsAll(exercises) ? Optional.empty() : points(exercises);
    }

    public Stream<Scored> resultsFor(List<String> exercises) {
        return exercises.stream().flatMap(exercise -> Stream.ofNullable(results.get(exercise)));
    }

    String canvasId() {
        return student()
                .map(Student::canvasId)
                .filter(id -> !id.isEmpty())
                .orElse(
                        person.identity().site() == Identity.Site.CANVAS
                                ? person.identity().id()
                                : "");
    }
}
