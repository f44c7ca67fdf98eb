package quorumbook.repl.grading.gradebook;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import quorumbook.repl.grading.intake.Identity;
import quorumbook.repl.grading.roster.Student;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;

/**
 * One row of the gradebook.
 *
 * @param student empty without a roster, and for a submission that is not matched
 * @param results by exercise
 * @param absent the exercises for which the student is on the roster and in no download
 */
public record Entry(
        String key, Identity identity, Optional<Student> student, Map<String, Scored> results, Set<String> absent) {
    public Entry {
        results = Map.copyOf(results);
        absent = Set.copyOf(absent);
    }

    public String name() {
        return student.map(Student::name)
                .filter(name -> !name.isEmpty())
                .orElse(identity.name().isEmpty() ? key : identity.name());
    }

    /** The sum over these exercises; empty if a part of it is open, or if none of them has a result. */
    Optional<BigDecimal> points(List<String> exercises) {
        List<Scored> own = of(exercises).toList();
        Score total = Score.sum(own);
        return own.isEmpty() || total.isForAPerson() ? Optional.empty() : Optional.of(total.earned());
    }

    /** The same, but also empty without a submission: the download may be partial, and an import cannot be undone. */
    Optional<BigDecimal> pointsForASite(List<String> exercises) {
        return absent.containsAll(exercises) ? Optional.empty() : points(exercises);
    }

    Stream<Scored> of(List<String> exercises) {
        return exercises.stream().flatMap(exercise -> Stream.ofNullable(results.get(exercise)));
    }

    String canvasId() {
        return student.map(Student::canvasId)
                .filter(id -> !id.isEmpty())
                .orElse(identity.site() == Identity.Site.CANVAS ? identity.id() : "");
    }
}
