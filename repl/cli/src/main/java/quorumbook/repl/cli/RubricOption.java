package quorumbook.repl.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;
import quorumbook.labs.kit.Message;
import quorumbook.repl.batch.GradeRequest;
import quorumbook.repl.batch.GradeRun;
import quorumbook.repl.course.Book;
import quorumbook.repl.file.StoredFile;
import quorumbook.repl.grading.rubric.CourseChecks;
import quorumbook.repl.grading.rubric.Rubric;
import quorumbook.repl.grading.rubric.Score;
import quorumbook.repl.grading.store.Store;
import quorumbook.repl.grading.term.Term;

/** {@code --rubric} of {@code grade}. It falls back on the term's rubric, and notices when a rubric was forgotten. */
final class RubricOption {
    private static final String LAST_USED = "rubric-used.txt";
    private static final String ADVICE =
            "Add --rubric FILE, or 'rubric: FILE' to the term's file. To return to the default points, give a rubric that only says 'points: 10'.";

    @Option(
            names = "--rubric",
            paramLabel = "FILE",
            description = "Points per exercise and check. Default: the rubric that --term names, else 10 each.")
    private Optional<Path> given = Optional.empty();

    Optional<Path> file(Term term) {
        return given.or(term::rubric);
    }

    Rubric read(Term term, Book book) {
        CourseChecks checks = CourseChecks.of(book);
        return file(term).map(checks::rubric).orElseGet(() -> Rubric.plain(checks.exercises()));
    }

    void remember(Term term, Store store) throws IOException {
        Optional<Path> file = file(term);
        if (file.isPresent()) {
            store.keep(LAST_USED, file.get().toAbsolutePath().normalize() + "\n");
        }
    }

    /** Present if the points may not be the intended ones. */
    Optional<String> remark(GradeRun run) throws IOException {
        Optional<Path> ofTerm = run.request().term().rubric();
        if (given.isPresent() && ofTerm.isPresent() && !Files.isSameFile(given.get(), ofTerm.get())) {
            return Optional.of(Message.of(
                    "--rubric: {0} is used in place of {1}, which the term's file names and whose points learners see.",
                    given.get(), ofTerm.get()));
        }
        return forgotten(run);
    }

    /** Present if this run has no rubric, although an earlier one had. */
    Optional<String> forgotten(GradeRun run) throws IOException {
        GradeRequest request = run.request();
        if (file(request.term()).isPresent()) {
            return Optional.empty();
        }
        Path lastUsed = request.out().resolve(LAST_USED);
        if (Files.exists(lastUsed)) {
            return Optional.of(Message.of(
                    "--rubric: An earlier run used {0}, and this one has no rubric, so all points are the default ones. {1}",
                    StoredFile.text(lastUsed).strip(), ADVICE));
        }
        // The grades may have been released from another folder, or by a version that did not note its rubric.
        return run.input().classes().stream()
                .flatMap(classroom -> request.term().assignments().stream()
                        .flatMap(each -> classroom.feedback().released(each.name()).stream()))
                .flatMap(learner -> learner.grades().exercises().stream())
                .filter(each ->
                        !each.grade().max().equals(Score.plain(request.rubric().max(each.id()))))
                .findFirst()
                .map(each -> Message.of(
                        "--rubric: {0} was released with a maximum of {1} points, and this run has no rubric. {2}",
                        each.id(), each.grade().max(), ADVICE));
    }
}
