package quorumbook.repl.classroom.view;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.io.Unexpected;
import quorumbook.repl.classroom.protocol.SharedProgram;
import quorumbook.repl.page.failure.FailedCheck;
import quorumbook.repl.page.failure.FailurePage;
import quorumbook.repl.page.failure.SourceFile;

/**
 * A program and what is wrong with it.
 *
 * @param code the program's text; empty if no code is shown
 * @param steps the step-by-step view of the failing case, as the learner sees it
 */
public record ProblemView(
        String code,
        List<SharedProgram.CompileError> errors,
        Optional<FailedCheck> check,
        Optional<FailurePage> steps) {
    static ProblemView ofCode(String code) {
        return new ProblemView(code, List.of(), Optional.empty(), Optional.empty());
    }

    public static ProblemView of(SharedProgram program) {
        return new ProblemView(
                program.text(),
                program.errors(),
                program.failure().map(SharedProgram.Failure::check),
                program.failure().flatMap(failure -> steps(program, failure)));
    }

    private static Optional<FailurePage> steps(SharedProgram program, SharedProgram.Failure failure) {
        try {
            return failure.steps().isEmpty()
                    ? Optional.empty()
                    : FailurePage.of(
                            program.exercise(),
                            failure.steps().get().readHistory(),
                            failure.check(),
                            List.of(new SourceFile("", program.text())));
        } catch (IOException | RuntimeException e) {
            // The failing case may come from a later release. The program and the verdict are still shown, without the
            // case.
            Unexpected.log("A shared failing case could not be read.", e);
            return Optional.empty();
        }
    }

    public List<Integer> errorLines() {
        return errors.stream().map(SharedProgram.CompileError::line).toList();
    }
}
