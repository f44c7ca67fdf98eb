package quorumbook.repl.workbook;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the code spans in a lesson's text, and in output. The text may be part of a sentence, so it is not parsed as Markdown. */
public final class CodeSpans {
    /** The backticks of a code block's fence neither open nor close a span. */
    private static final Pattern SPAN = Pattern.compile("(?<!`)`([^`]+)`(?!`)");

    private static final Pattern ELEMENTS = Pattern.compile("(?<=[\\[{])[^\\[\\]{}\\n]+(?=[\\]}])");

    private CodeSpans() {}

    public static Stream<String> in(String text) {
        return SPAN.matcher(text).results().map(span -> span.group(1));
    }

    /** Matches whole words only: an expected 42 is not found in 1042, or in the variable name $42. */
    public static boolean appearsIn(String span, String output) {
        return Pattern.compile("(?<![\\w$])" + Pattern.quote(withSortedElements(span)) + "(?!\\w)")
                .matcher(withSortedElements(output))
                .find();
    }

    /** Sorts the elements in brackets, because a correct program may print a set or a map in any order. */
    private static String withSortedElements(String text) {
        return ELEMENTS.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        Stream.of(found.group().split(", ", -1)).sorted().collect(Collectors.joining(", "))));
    }
}
