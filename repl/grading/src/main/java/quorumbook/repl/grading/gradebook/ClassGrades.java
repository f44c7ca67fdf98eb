package quorumbook.repl.grading.gradebook;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.rubric.Scored;

/** The points of a class: a row for each student of the roster, and for each learner who is not on the roster. */
public record ClassGrades(List<Entry> entries, Optional<Roster> roster) {
    public ClassGrades {
        entries = List.copyOf(entries);
    }

    /** The results of all rows. Each result has its row's key as the learner's id. */
    public List<Scored> results() {
        return results(any -> true);
    }

    /** The matching results. Faster than filtering {@link #results()}, which has each learner's result for every exercise. */
    public List<Scored> results(Predicate<Scored> filter) {
        return entries.stream()
                .flatMap(entry -> entry.results().values().stream()
                        .filter(filter)
                        .sorted(Comparator.comparing(each -> each.result().exercise())))
                .toList();
    }

    /** Maps each learner's key to their name. */
    public Map<String, String> names() {
        return entries.stream().collect(Collectors.toMap(Entry::key, Entry::name));
    }

    /** The sum of these exercises' maximum points. */
    public BigDecimal max(List<String> exercises) {
        List<Scored> oneOfEach = exercises.stream()
                .flatMap(exercise -> entries.stream()
                        .flatMap(entry -> entry.resultsFor(List.of(exercise)))
                        .limit(1))
                .toList();
        return Score.sum(oneOfEach).max();
    }

    boolean isUnmatched(Entry entry) {
        return roster.isPresent() && entry.student().isEmpty();
    }
}
