package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;
import quorumbook.labs.kit.Message;
import quorumbook.repl.batch.GradeRun;
import quorumbook.repl.course.Book;
import quorumbook.repl.grading.rubric.CourseChecks;
import quorumbook.repl.grading.rubric.Rubric;

/** {@code --rubric} of {@code grade} and {@code export}. It falls back on the term's rubric. */
final class RubricOption {

    @Option(
            names = "--rubric",
            paramLabel = "FILE",
            description = "Points per exercise and check. Default: the rubric that --term names, else 10 each.")
    private Optional<Path> given = Optional.empty();

    Optional<Path> file() {
        return given;
    }

    static Rubric read(Optional<Path> file, Book book) {
        CourseChecks checks = CourseChecks.of(book);
        return file.map(checks::rubric).orElseGet(() -> Rubric.plain(checks.exercises()));
    }

    /** Present if the points may not be the intended ones. */
    Optional<String> remark(GradeRun run) throws IOException {
        Optional<Path> ofTerm = run.request().term().rubric();
        if (given.isPresent() && ofTerm.isPresent() && !Files.isSameFile(given.get(), ofTerm.get())) {
            return Optional.of(Message.of(
                    "--rubric: {0} is used in place of {1}, which the term's file names and whose points learners see.",
                    given.get(), ofTerm.get()));
        }
        return Optional.empty();
    }
}
