package quorumbook.repl.grading.format;

import quorumbook.repl.page.look.ForeignText;

/** Sanitises untrusted text for a result file with {@link ForeignText}, and truncates it with a remark on how much was cut. */
public final class CleanText {
    private CleanText() {}

    /** Sanitises a text, keeping its line breaks, and truncates it to {@code maxLength} characters plus the remark that it was cut. */
    public static String block(String text, int maxLength) {
        return cut(ForeignText.printed(text), maxLength);
    }

    /** Like {@link #block}, but on one line, for names, titles and attributes. */
    public static String line(String text, int maxLength) {
        return cut(ForeignText.printed(text).replaceAll("\\s+", " ").strip(), maxLength);
    }

    private static String cut(String text, int maxLength) {
        String first = first(text, maxLength);
        return first.length() == text.length()
                ? text
                : first + "… (cut: " + (text.length() - first.length()) + " more characters)";
    }

    /** The first {@code maxLength} characters at most, without splitting a surrogate pair. */
    static String first(String text, int maxLength) {
        if (text.length() <= maxLength) {
            return text;
        }
        return text.substring(
                0, maxLength > 0 && Character.isHighSurrogate(text.charAt(maxLength - 1)) ? maxLength - 1 : maxLength);
    }
}
