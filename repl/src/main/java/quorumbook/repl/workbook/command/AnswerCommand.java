package quorumbook.repl.workbook.command;

import java.util.Optional;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Words;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;
import quorumbook.repl.workbook.Workbook;

/** Shows our answer to the exercise. */
final class AnswerCommand implements CommandHandler<Workbook> {

    @Override
    public Reply run(Workbook workbook, Words words) throws Exception {
        if (!workbook.book().syllabus().showsAnswers()) {
            return Reply.refused("/answer is turned off in this course. Try /hint.");
        }
        Optional<String> answer = workbook.book()
                .answer(workbook.lesson().id(), workbook.session().given().seed());
        if (answer.isEmpty()) {
            return Reply.refused("No solution is available for this lesson. Try /hint, or /skip to move on.");
        }
        workbook.lesson().note("answer", "");
        return Reply.done(Page.writing()
                .line(Span.plain("This is one possible solution. You can type it in, or write your own:"))
                .verbatim(Tone.CODE, answer.get())
                .line(Span.faint("Files from /save and /submit note whether you opened /answer."))
                .done());
    }
}
