package quorumbook.repl.workbook.web;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import quorumbook.labs.text.Texts;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.Row;
import quorumbook.repl.page.look.StyledText;
import quorumbook.repl.page.look.TextStyle;
import quorumbook.repl.workbook.html.Markdown;

/** Translated text in one colour. {@code isSuggestion} marks a command that a click copies into the live page's input field. */
public record Piece(TextStyle textStyle, String text, boolean isSuggestion) {
    static final DisplayMode DISPLAY_MODE =
            new DisplayMode(DisplayMode.Colours.ON, DisplayMode.Symbols.GLYPHS, DisplayMode.Redrawing.IN_PLACE);
    private static final Pattern HYPHENATED = Pattern.compile("(?<!\\p{Graph})[\\p{Graph}&&[^-]]*+-\\p{Graph}++");

    public Piece {
        // Mark the text as final. Otherwise a template would translate it again, and mistake an id such as "lost" for a
        // word.
        text = Texts.untranslated(text);
    }

    /** Splits the span into plain pieces and the commands that it suggests. */
    public static List<Piece> of(Span span) {
        StyledText styled = Row.of(List.of(span), DISPLAY_MODE).runs().get(0);
        String commands = SuggestedCommands.in(span).stream()
                .sorted(Comparator.comparing(String::length).reversed())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        List<Piece> pieces = new ArrayList<>();
        Matcher found =
                Pattern.compile("(?<![\\w/])(?:" + commands + ")(?![\\w/])").matcher(styled.text());
        int end = 0;
        while (!commands.isEmpty() && found.find()) {
            pieces.add(new Piece(styled.style(), styled.text().substring(end, found.start()), false));
            pieces.add(new Piece(TextStyle.CODE, found.group(), true));
            end = found.end();
        }
        pieces.add(new Piece(styled.style(), styled.text().substring(end), false));
        return pieces;
    }

    /** Splits the text so that every second part is a hyphenated word, such as a path, which a browser should not break. */
    public List<String> aroundHyphenatedWords() {
        List<String> parts = new ArrayList<>();
        Matcher word = HYPHENATED.matcher(text);
        int end = 0;
        while (word.find()) {
            parts.add(text.substring(end, word.start()));
            parts.add(word.group());
            end = word.end();
        }
        parts.add(text.substring(end));
        return parts;
    }

    public String style() {
        return Markdown.style(textStyle);
    }
}
