package quorumbook.repl.attempt;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes given values in the string literals of Java by their names: {@code "/shop-4f2a/x"} becomes {@code (given("app") +
 * "/x")}. A literal stays as it is where Java takes nothing but a constant.
 */
final class GivenInJava {
    // What is repeated gives nothing back: a long literal would otherwise need a deep stack.
    private static final String STRING = "\"(?:[^\"\\\\\n]|\\\\.)*+\"";
    private static final String CHARACTER = "'(?:[^'\\\\\n]|\\\\.)*+'";
    private static final String TEXT_BLOCK = "\"\"\"(?:(?!\"\"\")[^\\\\]|\\\\[\\s\\S])*+\"\"\"";
    /** One that is never closed goes to the end: a text must not be searched from each of many beginnings. */
    private static final String COMMENT = "//[^\n]*+|/\\*[\\s\\S]*?(?:\\*/|\\z)";

    private static final String CASE_LABEL = "\\bcase\\b(?:" + STRING + "|" + CHARACTER + "|[^\"':>])*+[:>]";
    private static final String ANNOTATION = "@[\\w.]+\\s*\\((?:" + STRING + "|" + CHARACTER + "|[^\"')])*+\\)";

    private static final Pattern LITERAL = Pattern.compile(
            String.join("|", TEXT_BLOCK, COMMENT, CHARACTER, CASE_LABEL, ANNOTATION, "(" + STRING + ")"));

    private final Map<String, String> names;
    private final Pattern value;

    /** @param names of the values that are to be found, by value, the longest first */
    GivenInJava(Map<String, String> names) {
        this.names = names;
        // An escape is read as one: the t of a tab begins no value.
        this.value = Pattern.compile(
                names.keySet().stream().map(GivenInJava::whole).collect(Collectors.joining("|", "\\\\.|", "")));
    }

    /** A number is no part of a longer one. */
    private static String whole(String value) {
        return value.matches("\\d+") ? "(?<!\\d)" + value + "(?!\\d)" : Pattern.quote(value);
    }

    String general(String java) {
        return LITERAL.matcher(java)
                .replaceAll(found ->
                        Matcher.quoteReplacement(found.group(1) == null ? found.group() : expression(found.group(1))));
    }

    private String expression(String literal) {
        List<String> parts = new ArrayList<>();
        int from = 1;
        for (MatchResult found : value.matcher(literal).results().toList()) {
            if (names.containsKey(found.group())) {
                addText(parts, literal.substring(from, found.start()));
                parts.add("given(\"" + names.get(found.group()) + "\")");
                from = found.end();
            }
        }
        if (parts.isEmpty()) {
            return literal;
        }
        addText(parts, literal.substring(from, literal.length() - 1));
        return parts.size() == 1 ? parts.get(0) : "(" + String.join(" + ", parts) + ")";
    }

    private static void addText(List<String> parts, String text) {
        if (!text.isEmpty()) {
            parts.add('"' + text + '"');
        }
    }
}
