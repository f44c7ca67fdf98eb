package quorumbook.repl.workbook.web;

import quorumbook.repl.i18n.Paragraphs;
import java.util.Map;
import java.util.regex.Pattern;
import quorumbook.labs.text.Texts;
import quorumbook.repl.i18n.Translator;

/**
 * Adapts a lesson's text to the page, which has an editor, fields and buttons in place of some commands. It goes by code spans
 * and punctuation, so it works in any language.
 */
final class PageWording {
    private static final String FULL_STOPS = ".\\u3002";

    /** A remark in parentheses that names the command for a field or the editor. */
    private static final Pattern REMARK = Pattern.compile(
            " ?[(\\uFF08][^()\\uFF08\\uFF09]*`/(?:predict[^`]*|edit|web)`[^()\\uFF08\\uFF09]*[)\\uFF09]");

    /** A sentence that begins with the command for the editor or for the page itself. */
    private static final Pattern SENTENCE =
            Pattern.compile("(?<=^|\\. |\\u3002)`/(?:edit|web)`[^" + FULL_STOPS + "]*[" + FULL_STOPS + "] ?");

    private static final Map<String, String> BUTTONS =
            Map.of("/check", Texts.of("Check"), "/hint", Texts.of("Hint"), "/reset", Texts.of("Reset"));

    private PageWording() {}

    /**
     * @param markdown in the current language
     * @param hasButtons whether Check, Hint and Reset are beside that text
     */
    static String of(String markdown, boolean hasButtons) {
        return Paragraphs.ofMarkdown(
                markdown, paragraph -> withoutTerminalCommands(hasButtons ? withButtons(paragraph) : paragraph));
    }

    private static String withoutTerminalCommands(String paragraph) {
        return SENTENCE.matcher(REMARK.matcher(paragraph).replaceAll(""))
                .replaceAll("")
                .strip();
    }

    /** Turns "type /check" into "click Check". */
    private static String withButtons(String paragraph) {
        Translator language = Translator.current();
        String text = paragraph;
        for (Map.Entry<String, String> button : BUTTONS.entrySet()) {
            String command = "`" + button.getKey() + "`";
            String name = button.getValue();
            text = text.replace(
                            language.text(Texts.of("Type {0}", command)), language.text(Texts.of("Click **{0}**", name)))
                    .replace(
                            language.text(Texts.of("type {0}", command)), language.text(Texts.of("click **{0}**", name)));
        }
        return text;
    }
}
