package quorumbook.repl.workbook.handin;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import quorumbook.repl.input.JavaScanner;

/**
 * Writes given values in the string literals of Java by their names: {@code "/shop-4f2a/x"} becomes {@code (given("app") +
 * "/x")}. A literal stays as it is where Java takes nothing but a constant.
 */
final class GivenInJava {
    /** A case label or an annotation, in code without its literals and comments. */
    private static final Pattern NEEDS_CONSTANTS = Pattern.compile("\\bcase\\b[^:>]*+[:>]|@[\\w.]+\\s*\\([^)]*+\\)");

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
        List<JavaScanner.Region> regions = JavaScanner.regions(java);
        String code = regions.stream()
                .map(each ->
                        each.kind() == JavaScanner.Kind.CODE ? each.in(java) : " ".repeat(each.end() - each.start()))
                .collect(Collectors.joining());
        BitSet constant = new BitSet();
        NEEDS_CONSTANTS.matcher(code).results().forEach(found -> constant.set(found.start(), found.end()));
        return regions.stream()
                .map(each -> each.kind() == JavaScanner.Kind.STRING && each.isClosed() && !constant.get(each.start())
                        ? expression(each.in(java))
                        : each.in(java))
                .collect(Collectors.joining());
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
