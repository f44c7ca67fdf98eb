package quorumbook.repl.grading.report;

import java.util.regex.Pattern;
import quorumbook.labs.text.Texts;

/** Removes terminal control sequences from a learner's output, and truncates long text. */
public final class UntrustedText {
    private static final Pattern SEQUENCES = Pattern.compile(
            // A terminated control string, such as a window title. The match also stops at the start of another control
            // string. Otherwise a text with many unterminated strings would be scanned to its end once for each string.
            "(?:\u001b[\\]PX^_]|[\u0090\u0098\u009d-\u009f])[^\u0007\u001b\u0090\u0098\u009c-\u009f\n]*+"
                    + "(?:\u0007|\u001b\\\\|\u009c)"
                    // Sequences for colours and cursor movement.
                    + "|(?:\u001b\\[|\u009b)[0-?]*[ -/]*[@-~]"
                    + "|\u001b[ -/]*[0-~]?");

    private static final int MAX_MESSAGE = 2_000;

    private UntrustedText() {}

    /** The text without control sequences; its lines end with a line feed. */
    static String withoutEscapes(String text) {
        return SEQUENCES.matcher(text).replaceAll("").replace("\r\n", "\n").replace('\r', '\n');
    }

    /** Truncates the text to {@code maxLength} characters, and appends how many were left out. */
    public static String cut(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(maxLength - 1)) ? maxLength - 1 : maxLength;
        return Texts.of("{0} … ({1} characters left out)", text.substring(0, end), text.length() - end);
    }

    /** Truncates a claim, a piece of evidence or a remark to the default length. */
    public static String cut(String text) {
        return cut(text, MAX_MESSAGE);
    }
}
