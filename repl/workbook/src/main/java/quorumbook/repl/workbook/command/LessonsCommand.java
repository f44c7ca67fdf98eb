package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.Difficulty;
import quorumbook.lessons.Syllabus;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.LessonStatusLabels;
import quorumbook.repl.workbook.Workbook;

/** Lists the lessons by chapter, each with the learner's progress, its difficulty and its length. */
final class LessonsCommand implements CommandHandler<Workbook> {

    @Override
    public List<String> choices(Workbook workbook, CommandArguments before) {
        return before.isEmpty() ? trackNames(workbook) : List.of();
    }

    private static List<String> trackNames(Workbook workbook) {
        return workbook.content().syllabus().tracks().stream()
                .map(Syllabus.Track::name)
                .distinct()
                .toList();
    }

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) throws Exception {
        List<Syllabus.Track> tracks = workbook.content().syllabus().tracks().stream()
                .filter(track -> arguments.isEmpty() || track.name().equalsIgnoreCase(arguments.first()))
                .toList();
        if (tracks.isEmpty()) {
            return Reply.refused(Message.of(
                    "There is no track '{0}'. The tracks are {1}.",
                    arguments.first(), String.join(", ", trackNames(workbook))));
        }
        // One table for all chapters, so that their columns line up.
        List<List<Span>> rows = new ArrayList<>();
        for (Syllabus.Track track : tracks) {
            for (Syllabus.Chapter chapter : track.chapters()) {
                String name = Message.of(track.title());
                rows.add(List.of(Span.title(chapter.title()
                        .map(title -> Message.of("{0}: {1}", name, Message.of(title)))
                        .orElse(name))));
                chapter.entries().forEach(entry -> rows.add(row(workbook, entry)));
                rows.add(List.of(Span.plain("")));
            }
        }
        return Reply.done(Page.builder()
                .page(DueDates.page(workbook))
                .table(List.of(), rows)
                .line(Span.faint(Message.of(
                        "You are in {0}. /goto NAME opens a lesson.",
                        workbook.lesson().id())))
                .build()
                .then(CoreCommand.legend(workbook)));
    }

    static List<Span> row(Workbook workbook, Syllabus.Entry entry) {
        String name = workbook.content().syllabus().shortName(entry.id());
        return List.of(
                LessonStatusLabels.inContents(workbook.content(), workbook.progressSummary(), entry.id()),
                workbook.lesson().id().equals(entry.id()) ? Span.strong(name) : Span.code(name),
                Span.plain(workbook.content().title(entry.id())),
                Span.faint(entry.difficulty()
                        .map(Difficulty::word)
                        .map(Message::of)
                        .orElse("")),
                Span.faint(
                        entry.minutes().isPresent()
                                ? Message.of("{0} min", entry.minutes().getAsInt())
                                : ""),
                Span.strong(workbook.content().syllabus().core().contains(entry.id()) ? "*" : ""));
    }
}
