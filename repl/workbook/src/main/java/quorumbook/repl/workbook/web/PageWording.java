package quorumbook.repl.workbook.web;

import java.util.Map;
import java.util.regex.Pattern;
import quorumbook.labs.text.Texts;
import quorumbook.repl.i18n.Paragraphs;
import quorumbook.repl.i18n.Translator;

/**
 * Adapts a lesson's text to the page, which has an editor, fields and buttons in place of some commands. It relies on code spans and
 * punctuation, so it works in any language.
 */
final class PageWording {
    /** The labels of the buttons beside a task, by their commands. */
    static final Map<String, String> TASK_BUTTONS = Map.of(
            "/try",
            Texts.of("▶ Run"),
            "/check",
            Texts.of("Check"),
            "/hint",
            Texts.of("Hint"),
            "/reset",
            Texts.of("Reset"));

    static final Map<String, String> READING_BUTTONS = Map.of("/skip", Texts.of("Skip this lesson"));

    private static final String FULL_STOPS = ".\\u3002";

    /** Matches a remark in parentheses that names a command that the page replaces: {@code /predict}, {@code /edit} or {@code /web}. */
    private static final Pattern REMARK = Pattern.compile(
            " ?[(\\uFF08][^()\\uFF08\\uFF09]*`/(?:predict[^`]*|edit|web)`[^()\\uFF08\\uFF09]*[)\\uFF09]");

    /** Matches a sentence that begins with {@code /edit} or {@code /web}. */
    private static final Pattern SENTENCE =
            Pattern.compile("(?<=^|\\. |\\u3002)`/(?:edit|web)`[^" + FULL_STOPS + "]*[" + FULL_STOPS + "] ?");

    private PageWording() {}

    /**
     * @param markdown the lesson's text in the current language
     * @param buttons the labels of the buttons beside that text, by their commands
     */
    static String of(String markdown, Map<String, String> buttons) {
        return Paragraphs.ofMarkdown(markdown, paragraph -> withoutTerminalCommands(withButtons(paragraph, buttons)));
    }

    private static String withoutTerminalCommands(String paragraph) {
        return SENTENCE.matcher(REMARK.matcher(paragraph).replaceAll(""))
                .replaceAll("")
                .strip();
    }

    /** Turns "type /check" into "click Check". */
    private static String withButtons(String paragraph, Map<String, String> buttons) {
        Translator language = Translator.current();
        String text = paragraph;
        for (Map.Entry<String, String> button : buttons.entrySet()) {
            String command = "`" + button.getKey() + "`";
            String name = button.getValue();
            text = text.replace(
                            language.text(Texts.of("Type {0}", command)),
                            language.text(Texts.of("Click **{0}**", name)))
                    .replace(
                            language.text(Texts.of("type {0}", command)),
                            language.text(Texts.of("click **{0}**", name)));
        }
        return text;
    }
}
