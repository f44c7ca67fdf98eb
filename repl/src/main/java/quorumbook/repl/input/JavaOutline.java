package quorumbook.repl.input;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Follows Java that may be unfinished line by line, just far enough to know whether a brace, a comment or a text block is open.
 * Questions about structure go to javac's parser; see {@link JavaFile}.
 */
final class JavaOutline {
    private static final String TEXT_BLOCK = "\"\"\"";

    /** An escaped backslash does not begin a Unicode escape (JLS 3.3). */
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:\\\\|u++(\\p{XDigit}{4}))");

    /** The text with comments blanked out and literals masked. Its offsets are those of the {@link #unescaped} text. */
    private final StringBuilder code = new StringBuilder();

    /** What ends the comment or text block that is open; empty if none is. */
    private String closer = "";

    private int braces;
    private int parentheses;
    private char last;
    private boolean hasCode;
    private boolean hasUnclosedLiteral;

    static JavaOutline of(String text) {
        JavaOutline outline = new JavaOutline();
        outline.add(text);
        return outline;
    }

    /** Replaces the Unicode escapes, as javac does before it reads anything else. Only those of printable ASCII and line ends can change the structure, so the others stay. */
    static String unescaped(String text) {
        return !text.contains("\\u")
                ? text
                : ESCAPE.matcher(text).replaceAll(escape -> {
                    char meant = escape.group(1) == null ? 0 : (char) Integer.parseInt(escape.group(1), 16);
                    if (meant == '\n' || meant == '\r') {
                        return "\n";
                    }
                    return meant < ' ' || meant > '~' ? "$0" : Matcher.quoteReplacement(String.valueOf(meant));
                });
    }

    void add(String typed) {
        for (String line : unescaped(typed).split("\n", -1)) {
            addUnescaped(line);
        }
    }

    private void addUnescaped(String line) {
        int at = 0;
        while (at < line.length()) {
            at = closer.isEmpty() ? inCode(line, at) : inCommentOrTextBlock(line, at);
        }
        code.append('\n');
    }

    /** Each of these methods takes some characters, and returns the offset after them. */
    private int inCode(String line, int at) {
        char next = line.charAt(at);
        if (line.startsWith("//", at)) {
            return blank(at, line.length());
        }
        if (line.startsWith("/*", at)) {
            closer = "*/";
            return blank(at, at + 2);
        }
        hasCode |= !Character.isWhitespace(next);
        last = Character.isWhitespace(next) ? last : next;
        if (line.startsWith(TEXT_BLOCK, at)) {
            closer = TEXT_BLOCK;
            code.append(TEXT_BLOCK);
            return at + TEXT_BLOCK.length();
        }
        if (next == '"' || next == '\'') {
            return literal(line, at);
        }
        braces += next == '{' ? 1 : next == '}' ? -1 : 0;
        parentheses = next == ';' ? 0 : parentheses + (next == '(' ? 1 : next == ')' ? -1 : 0);
        code.append(next);
        return at + 1;
    }

    private int inCommentOrTextBlock(String line, int at) {
        if (!line.startsWith(closer, at)) {
            boolean isEscape = closer.equals(TEXT_BLOCK) && line.charAt(at) == '\\';
            return blank(at, Math.min(line.length(), at + (isEscape ? 2 : 1)));
        }
        int end = at + closer.length();
        code.append(closer.equals(TEXT_BLOCK) ? TEXT_BLOCK : "  ");
        closer = "";
        return end;
    }

    private int literal(String line, int start) {
        char quote = line.charAt(start);
        int end = start + 1;
        while (end < line.length() && line.charAt(end) != quote) {
            end += line.charAt(end) == '\\' ? 2 : 1;
        }
        hasUnclosedLiteral |= end >= line.length();
        end = Math.min(line.length(), end + 1);
        code.append(quote).append("~".repeat(end - start - 1));
        return end;
    }

    private int blank(int from, int to) {
        code.append(" ".repeat(to - from));
        return to;
    }

    /** Never after a string without its closing quote, since that hides the braces behind it. */
    boolean isOpen() {
        return !closer.isEmpty() || (braces > 0 && !hasUnclosedLiteral);
    }

    boolean endsDeclaration() {
        return closer.isEmpty() && braces <= 0 && parentheses <= 0 && (last == ';' || last == '}');
    }

    boolean hasUnclosedBrace() {
        return braces > 0;
    }

    boolean hasUnclosedLiteralOrComment() {
        return hasUnclosedLiteral || !closer.isEmpty();
    }

    boolean hasStrayBrace() {
        return braces < 0;
    }

    boolean hasCode() {
        return hasCode;
    }

    /** Without comments, and without the contents of literals. */
    String code() {
        return code.toString().stripTrailing();
    }
}
