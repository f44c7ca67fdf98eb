package quorumbook.repl.cli.terminal;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jline.keymap.KeyMap;
import org.jline.reader.Binding;
import org.jline.reader.Candidate;
import org.jline.reader.Highlighter;
import org.jline.reader.LineReader;
import org.jline.reader.Reference;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStyle;
import quorumbook.labs.text.Texts;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.input.Language;
import quorumbook.repl.page.Conversation;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Suggestion;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.Lexer;
import quorumbook.repl.page.look.Row;

/**
 * The line editor of the main prompt, with completion and syntax highlighting. The {@link Conversation} decides when an input is complete.
 * While the line is empty, the editor shows the "offer" in faint text: a suggested input that Enter would run.
 */
final class PromptLineEditor extends LineEditor {
    private static final String EXPLAIN = "quorumbook-explain";
    private static final String COMPLETE = "quorumbook-complete";

    /** Replaces JLine's default completion colours with font weights, because JLine has no name for an empty style. */
    private static final Map<String, String> WITHOUT_COLOURS = Map.of(
            LineReader.COMPLETION_STYLE_STARTING, "bold",
            LineReader.COMPLETION_STYLE_DESCRIPTION, "faint",
            LineReader.COMPLETION_STYLE_GROUP, "bold");

    private final Conversation conversation;
    private final DisplayMode displayMode;
    private final Consumer<Page> showPage;
    private String offered = "";
    private String lastTabPosition = "";
    private String lastExplainedPosition = "";

    PromptLineEditor(
            Terminal terminal,
            BottomLine statusLine,
            Runnable onResize,
            Conversation conversation,
            DisplayMode displayMode,
            Consumer<Page> showPage) {
        super(terminal, statusLine, onResize, conversation::remoteCommands);
        this.conversation = conversation;
        this.displayMode = displayMode;
        this.showPage = showPage;
        setParser(new TypedLine.InputParser(conversation));
        setCompleter((reader, line, candidates) -> {
            if (line instanceof TypedLine typed) {
                candidates.addAll(candidates(typed));
            }
        });
        setHighlighter(new Colouring());
        if (displayMode.colours() == DisplayMode.Colours.OFF) {
            variables.putAll(WITHOUT_COLOURS);
        }
        widgets.put(COMPLETE, this::completeOrExplain);
        widgets.put(EXPLAIN, this::explain);
        KeyMap<Binding> keys = Objects.requireNonNull(keyMaps.get(LineReader.MAIN));
        keys.bind(new Reference(COMPLETE), "\t");
        keys.bind(new Reference(EXPLAIN), "\u001b[Z", "\u001bOP", "\u001b[11~");
    }

    /** Sets the input that Enter runs on an empty line. An empty text means that there is no offer. */
    void offer(String text) {
        offered = text;
        lastTabPosition = "";
        lastExplainedPosition = "";
    }

    private boolean takeOffer() {
        if (offered.isEmpty() || buf.length() > 0) {
            return false;
        }
        buf.write(offered);
        return true;
    }

    /** Clears the offer before the last redraw, so that an unused offer does not stay on the screen like an input. */
    @Override
    protected void cleanup() {
        offered = "";
        super.cleanup();
    }

    @Override
    protected boolean acceptLine() {
        if (takeOffer() && Conversation.needsMore(offered)) {
            return true;
        }
        boolean accepted = super.acceptLine();
        if (state != State.DONE && displayMode.redrawing() != DisplayMode.Redrawing.APPEND_ONLY) {
            String note = Translator.current().text(Texts.of("This input is not complete yet. Ctrl-C discards it."));
            post = () -> new AttributedString(note, AttributedStyle.DEFAULT.faint());
        }
        return accepted;
    }

    @Override
    protected boolean forwardChar() {
        return takeOffer() || super.forwardChar();
    }

    @Override
    protected boolean endOfLine() {
        return takeOffer() || super.endOfLine();
    }

    /** Whether Tab inserts a tab character: in the indentation of a continued line, or in Java that is pasted without bracketed paste. */
    private boolean shouldInsertTab() {
        String before = buf.upToCursor();
        int lineStart = before.lastIndexOf('\n') + 1;
        if (lineStart > 0 && before.substring(lineStart).isBlank()) {
            return true;
        }
        return (lineStart > 0 || Language.of(before) == Language.JAVA) && peekCharacter(1) >= 0;
    }

    private boolean completeOrExplain() {
        if (shouldInsertTab()) {
            buf.write('\t');
            return true;
        }
        // After "(", the method's signature helps more than hundreds of completions. The next Tab shows the
        // completions.
        if (takeOffer() || isAfterOpeningParenthesis() && !position().equals(lastExplainedPosition) && explain()) {
            return true;
        }
        List<Suggestion> suggestions = conversation.complete(buf.toString(), buf.cursor());
        boolean isRepeatedTab = position().equals(lastTabPosition);
        boolean done;
        if (suggestions.isEmpty() || isRepeatedTab && isComplete(suggestions)) {
            done = explain();
        } else if (displayMode.redrawing() == DisplayMode.Redrawing.APPEND_ONLY && suggestions.size() > 1) {
            done = completeWithoutMenu(suggestions);
        } else {
            done = completeWord();
        }
        lastTabPosition = position();
        return done;
    }

    private boolean isComplete(List<Suggestion> suggestions) {
        TypedLine line = TypedLine.of(buf.toString(), buf.cursor(), suggestions);
        return suggestions.size() == 1 && line.completedWord(suggestions.get(0)).equals(line.word());
    }

    private boolean isAfterOpeningParenthesis() {
        return buf.upToCursor().endsWith("(");
    }

    private boolean explain() {
        Optional<Page> page = conversation.explain(buf.toString(), buf.cursor());
        page.ifPresent(showPage);
        lastExplainedPosition = position();
        return page.isPresent();
    }

    /** Completes without redrawing: inserts the common prefix of the suggestions, or else prints them one per line. */
    private boolean completeWithoutMenu(List<Suggestion> suggestions) {
        TypedLine line = TypedLine.of(buf.toString(), buf.cursor(), suggestions);
        String common = line.commonPrefix();
        if (common.length() > line.word().length()) {
            buf.write(common.substring(line.word().length()));
            return true;
        }
        Page.Builder page = Page.builder();
        suggestions.forEach(suggestion -> page.line(
                Span.code(suggestion.text()),
                Span.faint(suggestion.about().isEmpty() ? "" : Texts.of("  {0}", suggestion.about()))));
        showPage.accept(page.build());
        return true;
    }

    private String position() {
        return buf.cursor() + " " + buf;
    }

    private static List<Candidate> candidates(TypedLine line) {
        return line.suggestions().stream()
                .map(suggestion -> new Candidate(
                        line.completedWord(suggestion),
                        suggestion.text(),
                        emptyToNull(Translator.current().text(suggestion.group())),
                        emptyToNull(Translator.current().text(suggestion.about())),
                        null,
                        null,
                        suggestion.finished()))
                .toList();
    }

    /** JLine expects null for a missing group or description. */
    @SuppressWarnings("NullAway")
    private static String emptyToNull(String text) {
        return text.isEmpty() ? null : text;
    }

    /** Highlights the input's syntax, or shows the offer if the line is empty. */
    private final class Colouring implements Highlighter {
        @Override
        public AttributedString highlight(LineReader reader, String buffer) {
            if (displayMode.colours() == DisplayMode.Colours.OFF) {
                return new AttributedString(buffer);
            }
            if (buffer.isEmpty()) {
                return offered.isEmpty()
                        ? AttributedString.EMPTY
                        : faint(offered + displayMode.displayText(Conversation.needsMore(offered) ? "…" : " ⏎"));
            }
            Lexer lexer = Language.of(buffer) == Language.JAVA ? Lexer.JAVA : Lexer.COMMAND;
            AttributedString coloured =
                    AttributedString.fromAnsi(new Row(lexer.runs(buffer)).styled(displayMode.colours()));
            // Drop the colours if they changed the text, as happens with a tab or a control character in the input.
            return coloured.toString().equals(buffer) ? coloured : new AttributedString(buffer);
        }

        private AttributedString faint(String text) {
            return AttributedString.fromAnsi("\u001b[2m" + text + "\u001b[0m");
        }

        @Override
        public void setErrorPattern(Pattern errorPattern) {}

        @Override
        public void setErrorIndex(int errorIndex) {}
    }
}
