package quorumbook.repl.workbook.handin;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import quorumbook.repl.input.JavaScanner;
import quorumbook.repl.input.RequiredConstants;

/**
 * Replaces values in Java literals by expressions: {@code "/shop-4f2a/x"} becomes {@code (given("app") + "/x")}. A literal stays unchanged
 * where Java requires a constant.
 */
final class JavaLiterals {
    private static final Pattern NUMBER = Pattern.compile("(?<![\\w.$])\\d\\w*+(?!\\.)");

    private final Map<String, String> expressionsByText;
    private final Map<String, String> expressionsByNumber;
    private final Pattern value;

    /**
     * @param expressionsByText maps each value to find in strings to its expression
     * @param expressionsByNumber maps each number literal, in lower case, to its expression
     */
    JavaLiterals(Map<String, String> expressionsByText, Map<String, String> expressionsByNumber) {
        this.expressionsByText = expressionsByText;
        this.expressionsByNumber = expressionsByNumber;
        // Match escape sequences first, so that the t of an escaped tab is not taken as the start of a value.
        this.value = Pattern.compile(expressionsByText.keySet().stream()
                .sorted(Comparator.comparing(String::length).reversed())
                .map(JavaLiterals::patternFor)
                .collect(Collectors.joining("|", "\\\\.|", "")));
    }

    /** The pattern for a value. A number does not match inside a longer number. */
    private static String patternFor(String value) {
        return value.matches("\\d+") ? "(?<!\\d)" + value + "(?!\\d)" : Pattern.quote(value);
    }

    String rewrite(String java, RequiredConstants constants) {
        BitSet constantPositions = constants.positionsIn(java);
        StringBuilder result = new StringBuilder();
        for (JavaScanner.Region region : JavaScanner.regions(java)) {
            String text = region.in(java);
            boolean mayChange = region.isClosed() && !constantPositions.get(region.start());
            result.append(
                    switch (region.kind()) {
                        case CODE -> rewriteCode(region, java, constantPositions);
                        case STRING -> mayChange ? rewriteString(text) : text;
                        case TEXT_BLOCK -> mayChange ? rewriteTextBlock(text) : text;
                        case COMMENT, CHARACTER -> text;
                    });
        }
        return result.toString();
    }

    private String rewriteCode(JavaScanner.Region region, String java, BitSet constantPositions) {
        return NUMBER.matcher(region.in(java))
                .replaceAll(number -> Matcher.quoteReplacement(
                        constantPositions.get(region.start() + number.start())
                                ? number.group()
                                : expressionsByNumber.getOrDefault(
                                        number.group().toLowerCase(Locale.ROOT), number.group())));
    }

    private String rewriteString(String literal) {
        List<String> parts = new ArrayList<>();
        int from = 1;
        for (MatchResult found : value.matcher(literal).results().toList()) {
            if (expressionsByText.containsKey(found.group())) {
                addText(parts, literal.substring(from, found.start()));
                parts.add(expressionsByText.get(found.group()));
                from = found.end();
            }
        }
        if (parts.isEmpty()) {
            return literal;
        }
        addText(parts, literal.substring(from, literal.length() - 1));
        return parts.size() == 1 ? parts.get(0) : "(" + String.join(" + ", parts) + ")";
    }

    /** Replaces values by using {@code formatted}, because splitting a text block would change its indentation and line numbers. */
    private String rewriteTextBlock(String block) {
        List<String> arguments = new ArrayList<>();
        String format = value.matcher(block.replace("%", "%%")).replaceAll(found -> {
            if (!expressionsByText.containsKey(found.group())) {
                return Matcher.quoteReplacement(found.group());
            }
            arguments.add(expressionsByText.get(found.group()));
            return "%s";
        });
        return arguments.isEmpty() ? block : format + ".formatted(" + String.join(", ", arguments) + ")";
    }

    private static void addText(List<String> parts, String text) {
        if (!text.isEmpty()) {
            parts.add('"' + text + '"');
        }
    }
}
