package quorumbook.repl.cli.terminal;

import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jline.keymap.KeyMap;
import org.jline.reader.Binding;
import org.jline.reader.Reference;
import org.jline.terminal.Terminal;
import quorumbook.repl.page.RemoteCommands;

/** Reads one line for a running program or a question, as a shell's terminal does: Tab is a character, and each line is sent alone. */
final class AnswerEditor extends LineEditor {
    private static final String END_INPUT = "quorumbook-end-input";

    private final Deque<String> unread;

    /** @param unread the lines that wait for later reads, each with its line break if it has one, or {@link RemoteCommands#END} */
    AnswerEditor(
            Terminal terminal,
            BottomLine statusLine,
            Runnable onResize,
            Supplier<Optional<RemoteCommands>> remoteCommands,
            Deque<String> unread) {
        super(terminal, statusLine, onResize, remoteCommands);
        this.unread = unread;
        widgets.put(END_INPUT, this::endInput);
        KeyMap<Binding> keys = Objects.requireNonNull(keyMaps.get(MAIN));
        keys.bind(new Reference(SELF_INSERT), "\t");
        keys.bind(new Reference(END_INPUT), KeyMap.ctrl('D'));
    }

    @Override
    public String read(String prompt) {
        String next = Objects.requireNonNullElse(unread.poll(), "");
        if (next.endsWith("\n")) {
            runMacro("\r" + takeUnread());
        }
        return next.equals(RemoteCommands.END) ? next : readLine(prompt, null, next.replace("\n", ""));
    }

    @Override
    public boolean beginPaste() {
        String text = doReadStringUntil(BRACKETED_PASTE_END).replaceAll("\r\n?", "\n");
        List<String> lines = List.of(text.split("(?<=\n)"));
        buf.write(lines.get(0).replace("\n", ""));
        if (text.contains("\n")) {
            unread.addAll(lines.subList(1, lines.size()));
            state = State.DONE;
        }
        return true;
    }

    /** Sends a line that has no line break yet, and then the end. JLine itself handles Ctrl-D on an empty line. */
    private boolean endInput() {
        if (buf.cursor() < buf.length()) {
            return deleteChar();
        }
        unread.add(RemoteCommands.END);
        state = State.DONE;
        return true;
    }
}
