package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;
import quorumbook.labs.kit.Message;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.grading.batch.GradeRun;
import quorumbook.repl.grading.rubric.CourseChecks;
import quorumbook.repl.grading.rubric.Rubric;

/** The option {@code --rubric} of {@code grade} and {@code export}. Its default is the rubric named in the file of {@code --term}. */
final class RubricOption {

    @Option(
            names = "--rubric",
            paramLabel = "FILE",
            description = "Points per exercise and check. Default: the rubric that --term names, else 10 each.")
    private Optional<Path> rubricFile = Optional.empty();

    Optional<Path> file() {
        return rubricFile;
    }

    static Rubric read(Optional<Path> file, CourseContent content) {
        CourseChecks checks = CourseChecks.of(content);
        return file.map(checks::rubric).orElseGet(() -> Rubric.defaults(checks.exercises()));
    }

    /** Returns a warning if {@code --rubric} overrides a different rubric that the file of {@code --term} names. */
    Optional<String> remark(GradeRun run) throws IOException {
        Optional<Path> termRubric = run.request().term().rubric();
        if (rubricFile.isPresent() && termRubric.isPresent() && !Files.isSameFile(rubricFile.get(), termRubric.get())) {
            return Optional.of(Message.of(
                    "--rubric: {0} is used in place of {1}, which the term's file names and whose points learners see.",
                    rubricFile.get(), termRubric.get()));
        }
        return Optional.empty();
    }
}
