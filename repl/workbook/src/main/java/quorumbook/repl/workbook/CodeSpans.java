package quorumbook.repl.workbook;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the code spans in a lesson's text. The text may be part of a sentence, so it is not parsed as Markdown. */
final class CodeSpans {
    /** The backticks of a code block's fence neither open nor close a span. */
    private static final Pattern SPAN = Pattern.compile("(?<!`)`([^`]+)`(?!`)");

    private CodeSpans() {}

    static Stream<String> in(String text) {
        return SPAN.matcher(text).results().map(span -> span.group(1));
    }
}
