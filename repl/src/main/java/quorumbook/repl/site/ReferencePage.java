package quorumbook.repl.site;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import quorumbook.lessons.LessonId;
import quorumbook.repl.course.CommonQuestions;
import quorumbook.repl.course.Glossary;
import quorumbook.repl.i18n.Translator;

/** A page of entries that lead to lessons, in the current language. An entry is left out if the course has none of its lessons. */
public record ReferencePage(Location location, List<Entry> entries) {
    /**
     * @param group the entries of a group are consecutive
     * @param titleHtml and {@code html} are already escaped
     */
    public record Entry(String group, String id, String titleHtml, String html, List<LessonId> lessons) {}

    static ReferencePage questions(Location location, List<CommonQuestions.Entry> questions) {
        ReferencePage page = new ReferencePage(location, new ArrayList<>());
        for (CommonQuestions.Entry question : questions) {
            page.add(
                    question.lessons().get(0).track(),
                    Translator.current().lookUp(question.english()),
                    "",
                    question.lessons());
        }
        return page;
    }

    static ReferencePage glossary(Location location) {
        ReferencePage page = new ReferencePage(location, new ArrayList<>());
        Site site = location.site();
        Terms.of(site.lessons(), Translator.current()).stream()
                .sorted(Comparator.comparing(Terms.Term::english, String.CASE_INSENSITIVE_ORDER))
                .forEach(term -> page.add(
                        "terms",
                        term.name().equalsIgnoreCase(term.english())
                                ? term.name()
                                : term.english() + " · " + term.name(),
                        site.fill(term.lesson(), term.markdown()),
                        List.of(term.lesson())));
        for (Glossary.Entry entry : Glossary.entries()) {
            page.add(
                    "errors",
                    "`" + String.join("`, `", entry.terms()) + "`",
                    entry.text(Translator.current()),
                    List.of(entry.lesson()));
        }
        return page;
    }

    private void add(String group, String title, String text, List<LessonId> lessons) {
        List<LessonId> present = lessons.stream().filter(location.site()::has).toList();
        if (!present.isEmpty()) {
            Markdown markdown = new Markdown(location, present.get(0).track());
            entries.add(new Entry(
                    group, "entry-" + (entries.size() + 1), markdown.inline(title), markdown.inline(text), present));
        }
    }

    public List<Entry> group(String name) {
        return entries.stream().filter(entry -> entry.group().equals(name)).toList();
    }
}
