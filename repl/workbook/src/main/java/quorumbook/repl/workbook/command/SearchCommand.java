package quorumbook.repl.workbook.command;

import java.util.List;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.LessonId;
import quorumbook.lessons.Syllabus;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.Experiments;
import quorumbook.repl.course.Glossary;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.search.LessonSearch;
import quorumbook.repl.workbook.search.SearchIndex;

/**
 * Searches the glossary and the lessons. It explains a common error or setting, and lists each matching lesson with a command to open it.
 */
final class SearchCommand implements CommandHandler<Workbook> {
    /** The number of hits with an excerpt that fit on a screen of 24 rows. */
    private static final int MAX_EXCERPTS = 5;

    /** One glossary entry takes as many rows as this number of excerpts. */
    private static final int EXPLANATION_SIZE = 2;

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) {
        if (arguments.isEmpty()) {
            return Reply.refused("Name what to look for, as in /search session timeout");
        }
        LessonSearch search = new LessonSearch(SearchIndex.of(workbook.content(), Translator.current()));
        LessonSearch.Results results = search.find(arguments.text());
        List<Experiments.Entry> experiments =
                search.experiments(arguments.text(), workbook.experiments(), Translator.current());
        List<LessonSearch.Hit> hits = results.hits();
        List<Glossary.Entry> entries = results.entries();
        if (hits.isEmpty() && entries.isEmpty() && experiments.isEmpty() && !results.isUnknownError()) {
            return Reply.done(Page.of(
                    Span.plain(Message.of("No lesson contains '{0}'. Try fewer or shorter words.", arguments.text()))));
        }
        Syllabus syllabus = workbook.content().syllabus();
        Page.Builder page = Page.builder();
        if (results.isUnknownError()) {
            page.line(
                    Span.plain(
                            Message.of(
                                    "This error is not in the glossary. Try its last 'Caused by' line, if it has one, or a few words about the subject.")));
        }
        entries.forEach(entry -> explain(entry, workbook.content(), page));
        int excerpts = Math.max(1, MAX_EXCERPTS - EXPLANATION_SIZE * entries.size() - Math.min(1, experiments.size()));
        for (LessonSearch.Hit hit : hits.subList(0, Math.min(hits.size(), excerpts))) {
            String command = "/goto " + syllabus.shortName(hit.lesson()) + " "
                    + hit.passage().part();
            page.indented(2, Span.command(command), Span.strong(Message.of("  {0}", hit.title())))
                    .indented(2, Span.plain(Message.of("  {0}", hit.excerpt())));
        }
        for (Experiments.Entry experiment : experiments) {
            page.indented(
                    2,
                    Span.command("/play " + experiment.name()),
                    Span.strong(Message.of("  {0}", Translator.current().lookUp(experiment.question()))));
        }
        List<String> others = hits.stream()
                .skip(excerpts)
                .map(hit -> syllabus.shortName(hit.lesson()))
                .toList();
        if (!others.isEmpty()) {
            page.line(Span.faint(Message.of("These lessons match too: {0}.", others)));
        }
        return Reply.done(page.build());
    }

    /** Shows a glossary entry with its lessons, except for those that a teacher's course does not have. */
    private static void explain(Glossary.Entry entry, CourseContent content, Page.Builder page) {
        page.line(Span.faint(String.join(", ", entry.terms())));
        page.markdown(entry.text(Translator.current()));
        for (LessonId lesson : entry.lessons()) {
            if (content.syllabus().lessons().contains(lesson)) {
                page.line(Span.faint(Message.of(
                        "Lesson: {0} ({1})",
                        Message.of("/goto {0}", content.syllabus().shortName(lesson)), content.title(lesson))));
            }
        }
        page.gap();
    }
}
