package quorumbook.repl.workbook.command;

import java.util.Optional;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;
import quorumbook.repl.workbook.Desk;

/** Shows our answer to the exercise. */
final class AnswerCommand implements Command {
    @Override
    public String name() {
        return "answer";
    }

    @Override
    public String usage() {
        return "/answer";
    }

    @Override
    public String about() {
        return "show a solution to this exercise";
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        if (!desk.book().syllabus().showsAnswers()) {
            return Reply.refused("/answer is turned off in this course. Try /hint.");
        }
        Optional<String> answer = desk.book().answer(desk.lesson().id());
        if (answer.isEmpty()) {
            return Reply.refused("No solution is available for this lesson. Try /hint, or /skip to move on.");
        }
        desk.note("answer", "");
        return Reply.done(Page.writing()
                .line(Span.plain("This is one possible solution. You can type it in, or write your own:"))
                .verbatim(Tone.CODE, answer.get())
                .line(Span.faint("Files from /save and /submit note whether you opened /answer."))
                .done());
    }
}
