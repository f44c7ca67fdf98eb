package quorumbook.repl.workbook.command;

import java.util.List;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.workbook.Quizzes;
import quorumbook.repl.workbook.Workbook;

/** Asks the quiz questions of one lesson. */
final class QuizCommand implements CommandHandler<Workbook> {
    @Override
    public List<String> choices(Workbook workbook, CommandArguments before) {
        return new GotoCommand().choices(workbook, before);
    }

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) {
        LessonId lesson =
                arguments.isEmpty() ? workbook.lesson().id() : GotoCommand.lesson(workbook, arguments.first());
        String name = workbook.content().syllabus().shortName(lesson);
        List<Quizzes.Item> items = workbook.quizzes().of(lesson);
        if (items.isEmpty()) {
            return Reply.refused(Message.of("{0} has no questions. /quiz LESSON asks those of another lesson.", name));
        }
        if (!workbook.quizzes().isUnlocked(lesson)) {
            return Reply.refused(
                    Message.of("Finish {0} first, because its questions could give the solution away.", name));
        }
        return QuizRound.run(workbook, items);
    }
}
