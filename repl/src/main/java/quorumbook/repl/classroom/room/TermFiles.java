package quorumbook.repl.classroom.room;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import quorumbook.repl.classroom.protocol.DueDate;
import quorumbook.repl.grading.intake.Learners;
import quorumbook.repl.grading.roster.People;
import quorumbook.repl.grading.roster.Roster;
import quorumbook.repl.grading.term.Deadlines;
import quorumbook.repl.grading.term.Term;

/** The roster and the assignments of a running class. A file is read again when it has changed; while it has a mistake, its last good content holds. */
public final class TermFiles {
    private final Optional<Watched<Roster>> roster;
    private final Optional<Watched<Term>> term;
    private List<?> appliedTo = List.of();
    private @Nullable Applied applied;

    /** @param problems mistakes in the files and remarks on them, for the teacher */
    public record Applied(People people, Deadlines deadlines, List<String> problems) {}

    /** @throws IllegalArgumentException for a mistake in either file */
    public TermFiles(Optional<Path> roster, Optional<Path> term, Curriculum curriculum) {
        List<String> known =
                curriculum.exercises().stream().map(Curriculum.Exercise::id).toList();
        this.roster = roster.map(file -> new Watched<>(file, Roster::read));
        this.term = term.map(file -> new Watched<>(file, each -> Term.read(each, known)));
    }

    /** The page asks several times a second, so names are matched again only when they or the files have changed. */
    public synchronized Applied applyTo(List<ClassRow> rows) {
        List<String> problems = new ArrayList<>();
        Optional<Roster> students = roster.map(file -> file.content(problems::add));
        Term assignments = term.map(file -> file.content(problems::add)).orElse(Term.NONE);
        Learners learners = roster.isEmpty() && term.isEmpty()
                ? Learners.NONE
                : ClassRow.learners(
                        rows,
                        row -> row.workbooks().stream()
                                .map(each -> each.identity().folder())
                                .toList());
        List<?> inputs = List.of(students, assignments, learners, List.copyOf(problems));
        if (applied == null || !inputs.equals(appliedTo)) {
            People people = People.of(learners, learners.rows().keySet(), students);
            Deadlines deadlines = Deadlines.of(assignments, people, problems::add);
            students.map(Roster::remarks).ifPresent(problems::addAll);
            problems.addAll(assignments.remarksWith(deadlines.unused()));
            applied = new Applied(people, deadlines, problems);
            appliedTo = inputs;
        }
        return applied;
    }

    public List<DueDate> dueDates(Room room, Member member) {
        if (term.isEmpty()) {
            return List.of();
        }
        Deadlines deadlines = applyTo(room.rows()).deadlines();
        return deadlines.term().assignments().stream()
                .map(each -> new DueDate(
                        each.name(),
                        each.exercises(),
                        deadlines.due(member.identity().folder(), each).toInstant()))
                .toList();
    }

    private static final class Watched<T> {
        private final Path file;
        private final Function<Path, T> reader;
        private List<Long> stamp;
        private T content;
        private Optional<String> problem = Optional.empty();

        Watched(Path file, Function<Path, T> reader) {
            this.file = file;
            this.reader = reader;
            this.stamp = stamp(file);
            this.content = reader.apply(file);
        }

        private static List<Long> stamp(Path file) {
            return List.of(file.toFile().lastModified(), file.toFile().length());
        }

        T content(Consumer<String> problems) {
            if (!stamp(file).equals(stamp)) {
                stamp = stamp(file);
                try {
                    content = reader.apply(file);
                    problem = Optional.empty();
                } catch (IllegalArgumentException e) {
                    problem = Optional.of("Your last change is not applied. " + e.getMessage());
                }
            }
            problem.ifPresent(problems);
            return content;
        }
    }
}
