package quorumbook.repl.workbook.web;

import java.util.regex.Pattern;
import quorumbook.labs.text.Texts;

/** Prepares text from the cluster for one line of the page. The templates escape it. */
final class DisplayText {
    /** Control characters are invisible, and bidirectional overrides would reorder the text around them. */
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\u202A-\\u202E\\u2066-\\u2069]");

    private DisplayText() {}

    static String of(String text, int maxLength) {
        String cut = text.codePointCount(0, text.length()) > maxLength
                ? text.substring(0, text.offsetByCodePoints(0, maxLength)) + "…"
                : text;
        return INVISIBLE.matcher(cut.replace('\n', '↵')).replaceAll("\uFFFD");
    }

    static String count(long number, String singular, String plural) {
        return Texts.of(number == 1 ? singular : plural, number);
    }
}
