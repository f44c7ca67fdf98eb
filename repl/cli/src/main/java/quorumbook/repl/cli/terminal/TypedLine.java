package quorumbook.repl.cli.terminal;

import java.util.List;
import org.jline.reader.CompletingParsedLine;
import org.jline.reader.EOFError;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;
import quorumbook.repl.page.Conversation;
import quorumbook.repl.page.Suggestion;

/**
 * Adapts the input to JLine's completion API. The line is not split into words: its only word is the text that the suggestions replace.
 *
 * @param from the index at which that word begins
 */
record TypedLine(String line, int cursor, int from, List<Suggestion> suggestions) implements CompletingParsedLine {
    static TypedLine of(String line, int cursor, List<Suggestion> suggestions) {
        int from = suggestions.stream().mapToInt(Suggestion::from).min().orElse(cursor);
        return new TypedLine(line, cursor, Math.max(0, Math.min(from, cursor)), suggestions);
    }

    /** The whole word as it would be after this suggestion is applied. */
    String completedWord(Suggestion suggestion) {
        return line.substring(from, Math.max(from, suggestion.from())) + suggestion.text();
    }

    String commonPrefix() {
        String common = suggestions.isEmpty() ? "" : completedWord(suggestions.get(0));
        for (Suggestion suggestion : suggestions) {
            String completed = completedWord(suggestion);
            int same = 0;
            while (same < common.length()
                    && same < completed.length()
                    && common.charAt(same) == completed.charAt(same)) {
                same++;
            }
            common = common.substring(0, same);
        }
        return common;
    }

    @Override
    public String word() {
        return line.substring(from, cursor);
    }

    @Override
    public int wordCursor() {
        return cursor - from;
    }

    @Override
    public int wordIndex() {
        return 0;
    }

    @Override
    public List<String> words() {
        return List.of(word());
    }

    @Override
    public CharSequence escape(CharSequence candidate, boolean complete) {
        return candidate;
    }

    @Override
    public int rawWordCursor() {
        return wordCursor();
    }

    @Override
    public int rawWordLength() {
        return wordCursor();
    }

    /** Tells JLine whether an input is complete, and computes suggestions only when JLine parses for completion. */
    record InputParser(Conversation conversation) implements Parser {
        @Override
        public ParsedLine parse(String line, int cursor, ParseContext context) {
            if (context == ParseContext.ACCEPT_LINE && !line.isBlank() && conversation.isUnfinished(line)) {
                throw new EOFError(-1, -1, "unfinished");
            }
            List<Suggestion> suggestions =
                    context == ParseContext.COMPLETE ? conversation.complete(line, cursor) : List.of();
            return of(line, cursor, suggestions);
        }
    }
}
