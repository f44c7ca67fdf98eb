package quorumbook.repl.workbook.command;

import java.util.List;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.Syllabus;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Words;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.LessonSearch;
import quorumbook.repl.workbook.Workbook;

/** Lists the lessons that contain some words, each with the command that opens the place. */
final class SearchCommand implements CommandHandler<Workbook> {
    /** So many fit on a screen of 24 rows. */
    private static final int WITH_EXCERPT = 5;

    @Override
    public Reply run(Workbook workbook, Words words) {
        if (words.isEmpty()) {
            return Reply.refused("Name what to look for, as in /search session timeout");
        }
        List<LessonSearch.Hit> hits = LessonSearch.find(workbook.book(), words.all());
        if (hits.isEmpty()) {
            return Reply.done(Page.of(
                    Span.plain(Message.of("No lesson contains '{0}'. Try fewer or shorter words.", words.text()))));
        }
        Syllabus syllabus = workbook.book().syllabus();
        Page.Writing page = Page.writing();
        for (LessonSearch.Hit hit : hits.subList(0, Math.min(hits.size(), WITH_EXCERPT))) {
            String command = "/goto " + syllabus.shortName(hit.lesson().id()) + " " + hit.part();
            page.indented(
                            2,
                            Span.code(command),
                            Span.strong(Message.of("  {0}", hit.lesson().title())))
                    .indented(2, Span.plain(Message.of("  {0}", hit.excerpt())));
        }
        List<String> others = hits.stream()
                .skip(WITH_EXCERPT)
                .map(hit -> syllabus.shortName(hit.lesson().id()))
                .toList();
        if (!others.isEmpty()) {
            page.line(Span.faint(Message.of("These lessons match too: {0}.", others)));
        }
        return Reply.done(page.done());
    }
}
