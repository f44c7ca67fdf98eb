package quorumbook.repl.workbook.web;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;
import quorumbook.repl.workbook.html.Markdown;

/**
 * Finds the commands that a message of Quorumbook suggests. It reads only string literals of Quorumbook's classes, and spans that are
 * marked as commands. So text from a server, a program or a teacher never becomes a suggestion, even if a message quotes it.
 */
final class SuggestedCommands {
    private static final Pattern IN_TEMPLATE = Pattern.compile(
            "(?<![^\\s(])/[a-z]+(?![\\w/-])(?: (?:\\{\\d}|--[a-z-]+|(?:details|extended|previous|restart|stop|off|all|\\d+)\\b))*");

    private SuggestedCommands() {}

    static List<String> in(Span span) {
        Stream<String> found = span.tone() == Tone.COMMAND ? alternatives(span.text()) : inMessage(span.text());
        return found.filter(Markdown::isCommand).distinct().toList();
    }

    /** Splits a message such as "{0} or {1}" into the commands that it joins. */
    private static Stream<String> alternatives(String text) {
        return Texts.sourceOf(text)
                .filter(source -> source.template().startsWith("{0}"))
                .map(source -> source.arguments().stream().flatMap(SuggestedCommands::alternatives))
                .orElseGet(() -> Stream.of(text));
    }

    private static Stream<String> inMessage(String text) {
        Texts.Source source = Texts.sourceOf(text).orElseGet(() -> new Texts.Source(text, List.of(), false));
        if (!Texts.isLiteral(source.template())) {
            return Stream.empty();
        }
        return Stream.concat(
                IN_TEMPLATE
                        .matcher(source.template())
                        .results()
                        .map(found -> new Texts.Source(found.group(), source.arguments(), false).text()),
                source.arguments().stream().flatMap(SuggestedCommands::inMessage));
    }
}
