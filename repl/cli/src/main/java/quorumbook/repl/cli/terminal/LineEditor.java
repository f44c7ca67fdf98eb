package quorumbook.repl.cli.terminal;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jline.keymap.KeyMap;
import org.jline.reader.Binding;
import org.jline.reader.Buffer;
import org.jline.reader.Reference;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.utils.Display;
import org.jline.utils.NonBlockingReader;
import quorumbook.repl.cli.terminal.editor.KeyReader;
import quorumbook.repl.page.RemoteCommands;
import quorumbook.repl.page.look.Columns;
import quorumbook.repl.page.timeline.State;

/** JLine's line editor, adapted to share the window with the status line and to accept remote commands from the web page. */
class LineEditor extends LineReaderImpl implements ActiveInput, TypedInput {
    static final String CONTINUATION_PROMPT = "  ...> ";
    private static final String ACCEPT_REMOTE = "quorumbook-accept-remote";
    private static final String SKIP_KEY = "quorumbook-skip-key";
    private static final char END_OF_QUEUE = '\uFFFF';

    private final BottomLine statusLine;
    private final Runnable onResize;
    private final Supplier<Optional<RemoteCommands>> remoteCommands;
    private Optional<String> remoteCommand = Optional.empty();
    /** The half-typed line that a remote command has replaced; the next prompt begins with it. */
    private Optional<Buffer> unfinishedLine = Optional.empty();

    LineEditor(
            Terminal terminal,
            BottomLine statusLine,
            Runnable onResize,
            Supplier<Optional<RemoteCommands>> remoteCommands) {
        super(terminal, "quorumbook", new HashMap<>());
        this.statusLine = statusLine;
        this.onResize = onResize;
        this.remoteCommands = remoteCommands;
        widgets.put(ACCEPT_REMOTE, this::acceptRemote);
        widgets.put(SKIP_KEY, this::skipKey);
        widgets.put(CALLBACK_INIT, this::restoreUnfinished);
        variables.put(SECONDARY_PROMPT_PATTERN, "%P" + CONTINUATION_PROMPT);
        variables.put(ERRORS, 0);
        // Turn off history expansion, because "!" and "\" are ordinary characters in znode paths and Java strings.
        option(Option.DISABLE_EVENT_EXPANSION, true);
        option(Option.COMPLETE_MATCHER_TYPO, false);
        option(Option.HISTORY_REDUCE_BLANKS, false);
        bindCursorKeys(Objects.requireNonNull(keyMaps.get(MAIN)));
        keyMaps.values().forEach(LineEditor::unbindBackslashSequences);
        // This comes last, because listing a map's keys takes a tenth of a second once it has these thousands of
        // bindings.
        bindUnknownKeys(Objects.requireNonNull(keyMaps.get(MAIN)));
    }

    /**
     * Unbinds sequences that start with {@code \E}. JLine binds terminfo's mouse sequence without translating its {@code \E}. That makes
     * the backslash a prefix key, which is lost before a non-ASCII character, as in a Windows path.
     */
    private static void unbindBackslashSequences(KeyMap<Binding> keys) {
        for (String sequence : keys.getBoundKeys().keySet()) {
            if (sequence.startsWith("\\E")) {
                // Each call removes only one level of prefix keys.
                for (int length = sequence.length(); length > 1; length--) {
                    keys.unbind(sequence.substring(0, length));
                }
            }
        }
    }

    /** Binds the usual cursor key sequences. JLine binds only what terminfo lists, and {@code TERM} often names the wrong terminal. */
    private static void bindCursorKeys(KeyMap<Binding> keys) {
        Map.of(
                        BEGINNING_OF_LINE,
                        List.of("[H", "OH", "[1~", "[7~"),
                        END_OF_LINE,
                        List.of("[F", "OF", "[4~", "[8~"),
                        DELETE_CHAR,
                        List.of("[3~"),
                        UP_LINE_OR_SEARCH,
                        List.of("[A", "OA"),
                        DOWN_LINE_OR_SEARCH,
                        List.of("[B", "OB"),
                        FORWARD_CHAR,
                        List.of("[C", "OC"),
                        BACKWARD_CHAR,
                        List.of("[D", "OD"),
                        FORWARD_WORD,
                        List.of("[1;3C", "[1;5C", "\u001b[C"),
                        BACKWARD_WORD,
                        List.of("[1;3D", "[1;5D", "\u001b[D"))
                .forEach((widget, codes) ->
                        codes.forEach(code -> keys.bind(new Reference(widget), KeyMap.esc() + code)));
    }

    /** Binds each unknown continuation of a known escape prefix to be skipped. Otherwise JLine would insert the rest as text. */
    private static void bindUnknownKeys(KeyMap<Binding> keys) {
        Set<String> prefixes = keys.getBoundKeys().keySet().stream()
                .filter(known -> known.startsWith(KeyMap.esc()))
                .flatMap(known -> IntStream.range(2, known.length()).mapToObj(end -> known.substring(0, end)))
                .distinct()
                .filter(prefix -> KeyReader.isUnfinished(prefix.substring(1)) && !prefix.endsWith(KeyMap.esc()))
                .collect(Collectors.toSet());
        for (String prefix : prefixes) {
            for (char next = ' '; next <= '~'; next++) {
                if (!prefixes.contains(prefix + next)) {
                    keys.bindIfNotBound(new Reference(SKIP_KEY), prefix + next);
                }
            }
        }
    }

    private boolean skipKey() {
        var unused =
                new KeyReader(bindingReader).finishSequence(getLastBinding().substring(1));
        return true;
    }

    @Override
    public void typeAhead(String keys) {
        if (!keys.isEmpty()) {
            runMacro(keys);
        }
    }

    /** Removes and returns the keys of {@link #typeAhead} that no line has consumed. */
    String takeUnread() {
        StringBuilder unread = new StringBuilder();
        // Append a marker, because JLine does not expose the end of its queue, and reading beyond it would take keys
        // from the terminal.
        runMacro(Character.toString(END_OF_QUEUE));
        for (int key = readCharacter(); key != END_OF_QUEUE; key = readCharacter()) {
            unread.appendCodePoint(key);
        }
        return unread.toString();
    }

    @Override
    public String read(String prompt) {
        return readLine(prompt);
    }

    /** Waits for a key or a remote command. No remote command is taken while a completion menu or a history search holds the lock. */
    @Override
    public Binding readBinding(KeyMap<Binding> keys, KeyMap<Binding> local) {
        Optional<RemoteCommands> remote = remoteCommands.get();
        if (remote.isPresent() && !lock.isHeldByCurrentThread()) {
            while (peekCharacter(RemoteCommands.POLL_INTERVAL.toMillis()) == NonBlockingReader.READ_EXPIRED) {
                Optional<String> command = remote.get().take();
                if (command.isPresent()) {
                    remoteCommand = command;
                    return new Reference(ACCEPT_REMOTE);
                }
            }
        }
        return super.readBinding(keys, local);
    }

    /**
     * Reports Enter for a remote command, which has no key. JLine would signal end of input if the line is empty and the last key was
     * Ctrl-D.
     */
    @Override
    public String getLastBinding() {
        return remoteCommand.isEmpty() ? super.getLastBinding() : "\r";
    }

    private boolean acceptRemote() {
        unfinishedLine = Optional.of(buf.copy());
        buf.clear();
        buf.write(remoteCommand.orElseThrow());
        remoteCommand = Optional.empty();
        state = State.DONE;
        return true;
    }

    private boolean restoreUnfinished() {
        unfinishedLine.ifPresent(buf::copyFrom);
        unfinishedLine = Optional.empty();
        return true;
    }

    @Override
    public void withInputLocked(Runnable drawing) {
        lock.lock();
        try {
            drawing.run();
        } finally {
            lock.unlock();
        }
    }

    /** Leaves the redraw after a resize to {@code onResize}. JLine would redraw at once, even during an update of the status line. */
    @Override
    protected synchronized void handleSignal(Signal signal) {
        if (signal == Signal.WINCH) {
            onResize.run();
        } else {
            super.handleSignal(signal);
        }
    }

    @Override
    public void moveToStart(Size now) {
        int rows = rowsAboveCursor(Math.max(1, now.getColumns()));
        terminal.writer().write("\r" + (rows > 0 ? "\u001b[" + rows + "A" : ""));
    }

    @Override
    public void redraw(Size now) {
        size = Size.of(now.getColumns(), now.getRows());
        display = new Display(terminal, false);
        display.resize(size);
        redisplay(true);
    }

    @Override
    protected void redisplay(boolean flush) {
        if (statusLine.isShown() && size.getRows() == terminal.getRows()) {
            size = Size.of(size.getColumns(), size.getRows() - 1);
        }
        super.redisplay(flush);
    }

    @Override
    public boolean clearScreen() {
        boolean cleared = super.clearScreen();
        statusLine.redrawNextTime();
        return cleared;
    }

    private int rowsAboveCursor(int columns) {
        String[] lines = buf.upToCursor().split("\n", -1);
        int rows = 0;
        for (int i = 0; i < lines.length; i++) {
            // The prompt of a continuation line is padded to the width of the first prompt.
            int width = Columns.of(prompt.toString()) + Columns.of(lines[i]);
            rows += i < lines.length - 1 ? Math.max(1, (width + columns - 1) / columns) : width / columns;
        }
        return rows;
    }
}
