package quorumbook.repl.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.export.AutograderConfig;
import quorumbook.repl.grading.term.Assignment;
import quorumbook.repl.grading.term.Term;

/** The options of {@code export} that say what the autograder grades. */
final class GradedOption {
    @Option(
            names = "--exercise",
            split = ",",
            paramLabel = "EXERCISE",
            completionCandidates = Exercises.Names.class,
            description = "The exercises to grade, such as zookeeper/tree, or tree.")
    private List<String> exercises = new ArrayList<>();

    @Option(names = "--term", paramLabel = "FILE", description = "The term's file, with the late rule and the rubric.")
    private Optional<Path> termFile = Optional.empty();

    @Option(names = "--assignment", paramLabel = "NAME", description = "The assignment of --term to grade.")
    private Optional<String> name = Optional.empty();

    @Mixin
    private final RubricOption rubric = new RubricOption();

    boolean namesExercises() {
        return !exercises.isEmpty() || name.isPresent();
    }

    boolean isGiven() {
        return namesExercises() || rubric.file().isPresent();
    }

    /** @throws IllegalArgumentException for a mistake in the options or in their files */
    AutograderConfig read(CourseContent content, CommandSpec spec) {
        if (termFile.isPresent() != name.isPresent()) {
            throw new IllegalArgumentException(
                    "An autograder grades one assignment. Give both --term FILE and --assignment NAME.");
        }
        Term term = termFile.map(file -> Term.read(file, content.exerciseIds())).orElse(Term.NONE);
        Optional<Assignment> assignment = name.map(each -> TermOption.named(each, term, termFile.orElseThrow()));
        Optional<Path> rubricFile = rubric.file().or(term::rubric);
        // Read the rubric only to validate it. A mistake must be reported here, and not in each student's run.
        RubricOption.read(rubricFile, content);
        List<String> names = Stream.concat(
                        exercises.stream(), assignment.stream().flatMap(each -> each.exercises().stream()))
                .toList();
        boolean usesExampleExercises = names.isEmpty() && content.customFolder().isEmpty();
        List<String> ids = usesExampleExercises
                ? List.of()
                : Exercises.named(names, content, spec).stream()
                        .map(LessonId::toString)
                        .toList();
        return new AutograderConfig(ids, rubricFile, assignment);
    }
}
