package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.List;
import quorumbook.lessons.Difficulty;
import quorumbook.lessons.Syllabus;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;

/** Lists the lessons by chapter, each with the learner's progress, its difficulty and its length. */
final class LessonsCommand implements Command {
    @Override
    public String name() {
        return "lessons";
    }

    @Override
    public String usage() {
        return "/lessons [TRACK]";
    }

    @Override
    public String about() {
        return "list the lessons and what you have solved";
    }

    @Override
    public String more() {
        return "The difficulty and the minutes are rough estimates, and assume that you have done the earlier lessons. "
                + "With the name of a track, it lists only that part of the course.";
    }

    @Override
    public List<String> choices(Desk desk, Words before) {
        return before.isEmpty() ? trackNames(desk) : List.of();
    }

    private static List<String> trackNames(Desk desk) {
        return desk.book().syllabus().tracks().stream()
                .map(Syllabus.Track::name)
                .distinct()
                .toList();
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        List<Syllabus.Track> tracks = desk.book().syllabus().tracks().stream()
                .filter(track -> words.isEmpty() || track.name().equalsIgnoreCase(words.first()))
                .toList();
        if (tracks.isEmpty()) {
            return Reply.refused("There is no track '%s'. The tracks are %s."
                    .formatted(words.first(), String.join(", ", trackNames(desk))));
        }
        // One table for all chapters, so that their columns line up.
        List<List<Span>> rows = new ArrayList<>();
        for (Syllabus.Track track : tracks) {
            for (Syllabus.Chapter chapter : track.chapters()) {
                rows.add(List.of(Span.title(track.title()
                        + chapter.title().map(title -> ": " + title).orElse(""))));
                chapter.entries().forEach(entry -> rows.add(row(desk, entry)));
                rows.add(List.of(Span.plain("")));
            }
        }
        return Reply.done(Page.writing()
                .table(List.of(), rows)
                .line(Span.faint("You are in " + desk.lesson().id() + ". /goto NAME opens a lesson."))
                .done());
    }

    private static List<Span> row(Desk desk, Syllabus.Entry entry) {
        String name = desk.book().syllabus().shortName(entry.id());
        return List.of(
                Marks.of(desk.standing().lesson(entry.id().toString())),
                desk.lesson().id().equals(entry.id()) ? Span.strong(name) : Span.code(name),
                Span.plain(desk.book().title(entry.id())),
                Span.faint(entry.difficulty().map(Difficulty::word).orElse("")),
                Span.faint(entry.minutes().isPresent() ? entry.minutes().getAsInt() + " min" : ""));
    }
}
