package quorumbook.repl.grading.term;

import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The assignments of a course, in the order of their due times. No exercise is in two of them. */
public record Term(List<Assignment> assignments) {
    public static final Term NONE = new Term(List.of());

    public Term {
        assignments = assignments.stream()
                .sorted(Comparator.comparing(each -> each.due().toInstant()))
                .toList();
    }

    /**
     * @param known the ids of the course's exercises
     * @throws IllegalArgumentException with the file, the line and what to do
     */
    public static Term read(Path file, Collection<String> known) {
        return new TermFile(known).read(file);
    }

    public Optional<Assignment> with(String exercise) {
        return assignments.stream()
                .filter(each -> each.exercises().contains(exercise))
                .findFirst();
    }

    /** The next one that is due, or else the last. */
    public Optional<Assignment> current(Instant now) {
        return begun(now).stream().reduce((earlier, later) -> later);
    }

    /** Those that were due, and the next one. */
    public List<Assignment> begun(Instant now) {
        long past = assignments.stream()
                .filter(each -> each.due().toInstant().isBefore(now))
                .count();
        return assignments.stream().limit(past + 1).toList();
    }
}
