package quorumbook.repl.workbook.command;

import java.util.List;
import quorumbook.labs.Lab;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.NextSteps;
import quorumbook.repl.attempt.command.PredictCommand;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.ScreenVerdict;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.LinesToTry;
import quorumbook.repl.workbook.Reading;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.program.LearnerProgram;

/** Shows the task again, with the given values, the learner's predictions and the last check's result. Never waits for servers. */
final class TaskCommand implements CommandHandler<Workbook> {
    private static final String DETAILS = "details";

    @Override
    public List<String> choices(Workbook workbook, CommandArguments before) {
        return before.isEmpty() ? List.of(DETAILS) : List.of();
    }

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) {
        AttemptSession session = workbook.session();
        Lab exercise = session.exercise();
        if (arguments.text().equals(DETAILS)) {
            return Reply.done(Reading.details(workbook.lesson().content())
                    .map(details -> Page.builder().markdown(details).build())
                    .orElseGet(() -> Page.of(Span.plain("This check has no further details. /task shows the task."))));
        }
        if (!arguments.isEmpty()) {
            return Reply.refused("Type /task to see the task, or /task details to see how it is checked.");
        }
        Page.Builder page = Page.builder().page(workbook.lesson().reading().task());
        LinesToTry.of(workbook.lesson().content())
                .ifPresent(lines -> page.gap().markdown(lines.markdown()).line(Span.faint("/try runs these steps.")));
        if (!session.given().values().isEmpty()) {
            page.gap().line(Span.title("Your values")).table(List.of(), VarsCommand.rows(session.given()));
        }
        if (!exercise.questions().isEmpty()) {
            page.gap().line(Span.title("Predictions")).page(PredictCommand.questions(session));
        }
        page.gap();
        session.latestReport()
                .ifPresentOrElse(
                        report -> page.line(Span.title("Your last check"))
                                .page(workbook.openProgram()
                                        .map(LearnerProgram::editedNote)
                                        .orElse(Page.empty()))
                                .page(ScreenVerdict.of(report, any -> List.of(), NextSteps.of(session), Page.empty())),
                        () -> page.line(Span.plain("You have not checked this attempt yet.")));
        return Reply.done(page.page(workbook.lesson().programSummary()).build());
    }
}
