package quorumbook.repl.workbook.command;

import java.util.List;
import quorumbook.lessons.Syllabus;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Words;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Workbook;

/** Chooses between the syllabus's core path and the whole course. */
final class CoreCommand implements CommandHandler<Workbook> {
    @Override
    public List<String> choices(Workbook workbook, Words before) {
        return before.isEmpty() ? List.of("off") : List.of();
    }

    @Override
    public Reply run(Workbook workbook, Words words) {
        Syllabus syllabus = workbook.book().syllabus();
        if (syllabus.core().isEmpty()) {
            return Reply.refused("This course has no core path. /lessons lists its lessons.");
        }
        if (!words.isEmpty() && !List.of("on", "off").contains(words.first())) {
            return Reply.refused("Type /core to follow the core path, or /core off to take every lesson.");
        }
        boolean follow = words.isEmpty() || words.first().equals("on");
        workbook.navigator().followCorePath(follow);
        if (!follow) {
            return Reply.done(Page.of(Span.plain("/next now takes you through every lesson.")));
        }
        List<List<Span>> rows = syllabus.tracks().stream()
                .flatMap(track -> track.chapters().stream())
                .flatMap(chapter -> chapter.entries().stream())
                .filter(entry -> syllabus.core().contains(entry.id()))
                .map(entry -> LessonsCommand.row(workbook, entry))
                .toList();
        return Reply.done(Page.writing().table(List.of(), rows).gap().done().then(legend(workbook)));
    }

    /** Explains the mark in a list of lessons. */
    static Page legend(Workbook workbook) {
        if (workbook.book().syllabus().core().isEmpty()) {
            return Page.empty();
        }
        return Page.of(Span.plain(
                workbook.navigator().followsCorePath()
                        ? "* marks the core path. /next follows it until you type /core off."
                        : "* marks the core path, a short way through the course. /core follows it."));
    }
}
