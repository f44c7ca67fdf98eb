package quorumbook.repl.cli;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import quorumbook.labs.kit.Message;
import quorumbook.repl.course.Book;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Term;

/** {@code --term} of {@code grade}, and the options that refer to its assignments. */
final class TermOption {
    @Option(
            names = "--term",
            paramLabel = "FILE",
            description =
                    "The assignments with their due times, late rules and extensions, as YAML. Those that were due and the next one are graded.")
    private Optional<Path> file = Optional.empty();

    @Option(
            names = "--assignment",
            paramLabel = "NAME",
            description = "Only the exercises of this assignment of --term.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--release",
            description = "Let the classroom's learners see their grades of --assignment with /feedback.")
    private boolean release;

    Term read(Book book) {
        if (file.isEmpty() && !names.isEmpty()) {
            throw new IllegalArgumentException("--assignment needs --term FILE, which lists the assignments.");
        }
        if (release && names.isEmpty()) {
            throw new IllegalArgumentException("Say what --release is for: add --term FILE --assignment NAME.");
        }
        return file.map(each -> Term.read(each, Exercises.ids(Exercises.all(book))))
                .orElse(Term.NONE);
    }

    /** What to grade, together with the names given with {@code --exercise}. None means the whole course. */
    List<String> exercises(Term term, List<String> given) {
        List<Assignment> assignments = names.isEmpty() && given.isEmpty() ? term.begun(Instant.now()) : named(term);
        return Stream.concat(given.stream(), assignments.stream().flatMap(each -> each.exercises().stream()))
                .toList();
    }

    List<Assignment> toRelease(Term term) {
        return release ? named(term) : List.of();
    }

    private List<Assignment> named(Term term) {
        return names.stream()
                .map(name -> term.assignments().stream()
                        .filter(each -> each.name().equalsIgnoreCase(name))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException(Message.of(
                                "{0} has no assignment '{1}'. It has {2}.",
                                file.orElseThrow(),
                                name,
                                term.assignments().stream()
                                        .map(Assignment::name)
                                        .toList()))))
                .toList();
    }
}
