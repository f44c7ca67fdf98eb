package quorumbook.repl.workbook.html;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import quorumbook.lessons.Block;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CommonQuestions;
import quorumbook.repl.course.CourseContent;
import quorumbook.repl.course.Glossary;
import quorumbook.repl.i18n.Translator;

/**
 * A page of glossary entries or common questions that link to lessons, in the current language. An entry is left out if the course has none
 * of its lessons.
 */
public record ReferencePage(LessonLinks links, List<Entry> entries) {
    /**
     * One entry. {@code titleHtml} and {@code html} are already escaped.
     *
     * @param group the entry's section of the page; the entries of a group are consecutive
     */
    public record Entry(String group, String id, String titleHtml, String html, List<LessonId> lessons) {}

    public static ReferencePage questions(LessonLinks links, List<CommonQuestions.Entry> questions) {
        ReferencePage page = new ReferencePage(links, new ArrayList<>());
        for (CommonQuestions.Entry question : questions) {
            page.add(
                    question.lessons().get(0).track(),
                    Translator.current().lookUp(question.english()),
                    question.experiment()
                            .map(name -> "`./quorumbook play " + name + "`")
                            .orElse(""),
                    question.lessons());
        }
        return page;
    }

    /** The page of terms and explained errors. {@code values} supplies the values for a lesson's placeholders. */
    public static ReferencePage glossary(LessonLinks links, Function<LessonId, Map<String, String>> values) {
        ReferencePage page = new ReferencePage(links, new ArrayList<>());
        CourseContent content = links.content();
        Terms.of(content.syllabus().lessons().stream().map(content::lesson).toList(), Translator.current()).stream()
                .sorted(Comparator.comparing(Terms.Term::english, String.CASE_INSENSITIVE_ORDER))
                .forEach(term -> page.add(
                        "terms",
                        term.name().equalsIgnoreCase(term.english())
                                ? term.name()
                                : term.english() + " · " + term.name(),
                        new Block.Prose(term.markdown(), 0)
                                .filledWith(values.apply(term.lesson()))
                                .markdown(),
                        List.of(term.lesson())));
        for (Glossary.Entry entry : Glossary.entries()) {
            page.add(
                    "errors",
                    "`" + String.join("`, `", entry.terms()) + "`",
                    entry.text(Translator.current()),
                    entry.lessons());
        }
        return page;
    }

    private void add(String group, String title, String text, List<LessonId> lessons) {
        List<LessonId> lessonsInCourse = lessons.stream().filter(links::has).toList();
        if (!lessonsInCourse.isEmpty()) {
            Markdown markdown = new Markdown(links, lessonsInCourse.get(0).track());
            entries.add(new Entry(
                    group,
                    "entry-" + (entries.size() + 1),
                    markdown.inline(title),
                    markdown.inline(text),
                    lessonsInCourse));
        }
    }

    public List<Entry> group(String name) {
        return entries.stream().filter(entry -> entry.group().equals(name)).toList();
    }
}
