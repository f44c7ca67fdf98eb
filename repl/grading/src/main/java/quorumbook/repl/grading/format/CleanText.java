package quorumbook.repl.grading.format;

import quorumbook.repl.page.look.ForeignText;

/** Sanitises untrusted text for a result file with {@link ForeignText}, and truncates it with a remark on how much was cut. */
public final class CleanText {
    private CleanText() {}

    /** Keeps line breaks. The text is truncated to {@code most} characters, not counting the remark that it was cut. */
    public static String block(String text, int most) {
        return cut(ForeignText.printed(text), most);
    }

    /** Like {@link #block}, but on one line, for names, titles and attributes. */
    public static String line(String text, int most) {
        return cut(ForeignText.printed(text).replaceAll("\\s+", " ").strip(), most);
    }

    private static String cut(String text, int most) {
        String first = first(text, most);
        return first.length() == text.length()
                ? text
                : first + "… (cut: " + (text.length() - first.length()) + " more characters)";
    }

    /** The first {@code most} characters at most, without splitting a surrogate pair. */
    static String first(String text, int most) {
        if (text.length() <= most) {
            return text;
        }
        return text.substring(0, most > 0 && Character.isHighSurrogate(text.charAt(most - 1)) ? most - 1 : most);
    }
}
