package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Quizzes;
import quorumbook.repl.workbook.Workbook;

/** Asks the quiz questions that are due for review, in random order. */
final class ReviewCommand implements CommandHandler<Workbook> {
    private static final int ROUND_SIZE = 10;

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) {
        if (!arguments.isEmpty()) {
            return Reply.refused("/review takes no arguments. /quiz LESSON asks the questions of one lesson.");
        }
        Quizzes quizzes = workbook.quizzes();
        List<Quizzes.Item> due =
                new ArrayList<>(quizzes.due().stream().limit(ROUND_SIZE).toList());
        if (!due.isEmpty()) {
            Collections.shuffle(due);
            return QuizRound.run(workbook, due);
        }
        Page.Builder page = Page.builder().line(Span.plain("No question is due."));
        page.page(nextReviewNote(quizzes));
        quizzes.firstUnanswered()
                .ifPresent(lesson -> page.line(Span.plain(Message.of(
                        "/quiz {0} has questions that you have not answered yet.",
                        workbook.content().syllabus().shortName(lesson)))));
        return Reply.done(page.build());
    }

    /** A line that says when the next review is due. */
    static Page nextReviewNote(Quizzes quizzes) {
        return quizzes.daysUntilNext()
                .map(days -> days <= 0
                        ? quizzes.reminder()
                        : Page.of(Span.plain(
                                days == 1
                                        ? Message.of("Your next /review is due tomorrow.")
                                        : Message.of("Your next /review is due in {0} days.", days))))
                .orElseGet(() -> Page.of(Span.plain("/review repeats the questions that you have answered in /quiz.")));
    }
}
