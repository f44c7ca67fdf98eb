package quorumbook.repl.workbook.web;

import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import quorumbook.lessons.Lesson;
import quorumbook.repl.course.PracticeCluster;
import quorumbook.repl.i18n.Paragraphs;
import quorumbook.repl.i18n.Translator;

/** Replaces the paragraphs of the first lesson that explain the terminal by paragraphs that explain the live page. */
final class WelcomeInPage {
    /** The replacement paragraphs. Each key is a pattern that finds the English paragraph to replace. */
    private static final Map<Pattern, String> PARAGRAPHS = Map.of(
            Pattern.compile("press\\sEnter"),
            "The blue button below this text always takes the next step. Click it to run this example, which stores the value `paid` under the name `/order`:",
            Pattern.compile("`/cluster`"),
            "The panel *ZooKeeper* marks the new leader with a star.",
            Pattern.compile("`/next`"),
            "*Contents*, at the top, lists all lessons with your progress.",
            Pattern.compile("`/web`"),
            "The tab *Cluster* gives the servers more room, and lets you step back through what has happened.");

    private WelcomeInPage() {}

    /** Returns a function that adapts the lesson's Markdown in the current language. */
    static UnaryOperator<String> adapter(Lesson english) {
        if (!english.id().toString().equals(PracticeCluster.WELCOME.toString())) {
            return UnaryOperator.identity();
        }
        Translator language = Translator.current();
        Map<String, String> replacements = new HashMap<>();
        Paragraphs.ofLesson(english, paragraph -> {
            PARAGRAPHS.forEach((key, replacement) -> {
                if (key.matcher(paragraph).find()) {
                    replacements.put(language.lookUp(paragraph), language.text(replacement));
                }
            });
            return paragraph;
        });
        return markdown ->
                Paragraphs.ofMarkdown(markdown, paragraph -> replacements.getOrDefault(paragraph, paragraph));
    }
}
