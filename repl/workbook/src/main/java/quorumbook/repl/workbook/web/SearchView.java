package quorumbook.repl.workbook.web;

import java.util.List;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.Glossary;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.workbook.html.LessonLinks;
import quorumbook.repl.workbook.html.Markdown;
import quorumbook.repl.workbook.search.LessonSearch;

/** What the page's search field has found. */
public record SearchView(String query, LessonSearch.Results results, LessonLinks links) {
    /** The glossary entry's text as escaped HTML. */
    public String html(Glossary.Entry entry) {
        return new Markdown(links, "").html(entry.text(Translator.current()));
    }

    /** The lessons of the glossary entry, without the lessons that a teacher's course does not have. */
    public List<LessonId> lessons(Glossary.Entry entry) {
        return entry.lessons().stream()
                .filter(links.content().syllabus().lessons()::contains)
                .toList();
    }
}
