package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.Optional;
import quorumbook.labs.kit.Message;
import quorumbook.labs.kit.Project;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.program.LearnerProgram;

/** Shows the exercise's model answer. In a project (a series of exercises, called stages), it can also load the previous stage's code. */
final class AnswerCommand implements CommandHandler<Workbook> {

    private static final String PREVIOUS = "previous";
    private static final String MINE = "mine";

    @Override
    public List<String> choices(Workbook workbook, CommandArguments before) {
        return before.isEmpty()
                        && workbook.content()
                                .stageBefore(workbook.lesson().id())
                                .isPresent()
                ? List.of(PREVIOUS, MINE)
                : List.of();
    }

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) throws Exception {
        boolean isStage = workbook.content()
                .lab(workbook.lesson().id())
                .flatMap(Project::containing)
                .isPresent();
        if (arguments.isEmpty() || !isStage) {
            return show(workbook);
        }
        LessonId before = workbook.content()
                .stageBefore(workbook.lesson().id())
                .orElseThrow(
                        () -> new IllegalArgumentException("This is the first stage. /edit shows its starter file."));
        return switch (arguments.text()) {
            case PREVIOUS -> {
                String model = workbook.content()
                        .answer(before)
                        .orElseThrow(() -> new IllegalArgumentException(
                                Message.of("The model answer of {0} is not available in this course.", before.name())));
                Reply reply = continueWith(workbook, model);
                workbook.lesson().noteAnswerOpened(before);
                yield reply;
            }
            case MINE -> {
                String learnerCode = workbook.programs()
                        .of(before)
                        .filter(LearnerProgram::hasOwnCode)
                        .map(program -> program.saved().text())
                        .orElse("");
                yield learnerCode.isBlank()
                        ? Reply.refused(Message.of("You have no saved code from {0}.", before.name()))
                        : continueWith(workbook, learnerCode);
            }
            default -> Reply.refused("Type /answer previous or /answer mine. /help answer explains them.");
        };
    }

    private static Reply continueWith(Workbook workbook, String code) throws InterruptedException {
        workbook.session().start();
        workbook.lesson().edits().orElseThrow().replaceWith(code);
        return new SavedProgram(workbook).afterEdit();
    }

    private static Reply show(Workbook workbook) {
        if (!workbook.content().syllabus().showsAnswers()) {
            return Reply.refused("/answer is turned off in this course. Try /hint.");
        }
        Optional<String> answer = workbook.content()
                .answer(workbook.lesson().id(), workbook.session().given().seed());
        if (answer.isEmpty()) {
            return Reply.refused("No solution is available for this lesson. Try /hint, or /skip to move on.");
        }
        workbook.lesson().noteAnswerOpened(workbook.lesson().id());
        return Reply.done(Page.builder()
                .line(Span.plain("This is one possible solution. You can type it in, or write your own:"))
                .verbatim(Tone.CODE, answer.get())
                .line(Span.faint("Files from /save and /submit note whether you opened /answer."))
                .build());
    }
}
