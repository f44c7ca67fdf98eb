package quorumbook.repl.cli.terminal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jline.reader.EndOfFileException;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import quorumbook.labs.text.Texts;
import quorumbook.repl.cli.terminal.Keys.Keyboard;
import quorumbook.repl.cli.terminal.editor.ExternalEditor;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.RemoteCommands;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.Screen.EditResult;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Status;
import quorumbook.repl.page.look.Look;
import quorumbook.repl.page.look.PageWriter;

/**
 * The {@link Screen} of an interactive terminal. Pages and program output scroll, the prompt follows them, and the last row shows the
 * status.
 */
public final class InteractiveScreen implements Screen, AutoCloseable {
    private final Terminal terminal;
    private final Attributes attributesBefore;
    private final Look look;
    private final Keyboard keyboard;
    private final PageWriter writer;
    private final Flow flow;
    private final Keys keys;
    private final Ticking ticking;
    private final Outlet outlet;
    private final Attention attention;
    private final Pages pages;
    private final Editors editors;
    private volatile Supplier<Optional<RemoteCommands>> remote = Optional::empty;
    private boolean closed;

    private InteractiveScreen(Terminal terminal, Map<String, String> environment) {
        this.terminal = terminal;
        look = Terminals.look(terminal, environment);
        keyboard = Terminals.isDumb(environment) ? Keyboard.COOKED : Keyboard.RAW;
        writer = new PageWriter(look);
        flow = new Flow(terminal);
        keys = new Keys(terminal, keyboard);
        ticking = new Ticking(terminal, look, flow);
        outlet = new Outlet(flow, ticking, look);
        attention = new Attention(keys);
        pages = new Pages(terminal, look, flow, outlet, keys, attention, ticking);
        // Stay in raw mode until close(), so that keys typed between prompts are neither echoed nor lost.
        attributesBefore = keyboard == Keyboard.COOKED ? terminal.getAttributes() : terminal.enterRawMode();
        editors = new Editors(terminal, attributesBefore, look, ExternalEditor.of(environment));
    }

    /** Opens the terminal of this process. Empty unless both standard input and standard output are a terminal. */
    public static Optional<InteractiveScreen> open(Map<String, String> environment) {
        return Terminals.open(environment).map(terminal -> {
            InteractiveScreen screen = new InteractiveScreen(terminal, environment);
            Runtime.getRuntime().addShutdownHook(new Thread(screen.ticking::abort, "screen-end"));
            return screen;
        });
    }

    public Look look() {
        return look;
    }

    Terminal terminal() {
        return terminal;
    }

    Flow flow() {
        return flow;
    }

    /** Prints one line that is already rendered. */
    void say(String line) {
        outlet.print(List.of(line));
    }

    Ticking ticking() {
        return ticking;
    }

    Keyboard keyboard() {
        return keyboard;
    }

    @Override
    public void show(Page page) {
        if (page.isEmpty()) {
            return;
        }
        if (ticking.isTyping()) {
            ticking.above(writer.text(page, columns()));
            return;
        }
        if (remote.get().filter(RemoteCommands::isRemote).isPresent()) {
            showWithoutPager(page);
        } else {
            pages.show(writer.rows(page, columns()), remote.get());
        }
    }

    /** For a learner who works in the browser, and would not see that the pager blocks the prompt. */
    public void showWithoutPager(Page page) {
        outlet.print(writer.text(page, columns()).lines().toList());
    }

    void acceptFrom(Supplier<Optional<RemoteCommands>> commands) {
        remote = commands;
    }

    @Override
    public void stream(Stream stream, String text) {
        String shown = Translator.current().value(text);
        // A program's output stays unchanged, so that it can be copied. Quorumbook's own messages are wrapped between
        // words.
        boolean isOurSentence = stream == Stream.ERR && Texts.sourceOf(text).isPresent() && shown.matches("\\S.*\n");
        outlet.stream(
                stream, isOurSentence ? writer.text(Page.of(Span.plain(shown.strip())), columns()) : shown, columns());
    }

    @Override
    public void happened(Page page) {
        if (!page.isEmpty()) {
            ticking.happened(writer.text(page, columns()));
        }
    }

    /** Any key or Ctrl-C stops following. The last version of the page stays in the scrolling output. */
    @Override
    public void follow(Callable<Page> shown) throws Exception {
        Following following = new Following(terminal, look, keys);
        Runnable before = attention.turn(() -> {
            if (keyboard == Keyboard.COOKED) {
                // The kernel has echoed ^C and left the cursor after it, so start a new line.
                outlet.print(List.of(""));
            }
            keys.putBack(Keys.CTRL_C);
        });
        keys.takeTyped();
        ticking.phase("");
        try {
            if (look.motion() == Look.Motion.APPENDS) {
                following.appending(shown, outlet::print);
            } else {
                outlet.print(ticking.suspended(() -> following.repainting(shown)));
            }
        } finally {
            attention.turn(before);
        }
    }

    @Override
    public void busy(String phase) {
        ticking.phase(phase);
    }

    @Override
    public void idle() {
        ticking.phase("");
    }

    @Override
    public boolean takeEnter() {
        return keys.takeEnter();
    }

    @Override
    public boolean isAttended() {
        return true;
    }

    @Override
    public Optional<String> ask(String prompt) {
        if (ticking.isTyping()) {
            // The user is typing at the prompt, and that line is not meant for a background program.
            return Optional.empty();
        }
        return attention.elsewhere(() -> {
            remote.get().ifPresent(commands -> commands.setQuestion(Optional.of(prompt)));
            try {
                String line = keyboard == Keyboard.COOKED
                        ? typed(new CookedLine(terminal, remote.get()), prompt)
                        : typed(new ScreenLine(terminal, ticking.bottom(), ticking::soon, remote), prompt);
                if (line.equals(RemoteCommands.CANCEL)) {
                    throw new UserInterruptException("");
                }
                return Optional.of(line).filter(any -> !line.equals(RemoteCommands.END));
            } catch (EndOfFileException e) {
                return Optional.empty();
            } catch (UserInterruptException e) {
                attention.interruptSoon();
                return Optional.empty();
            } finally {
                remote.get().ifPresent(commands -> commands.setQuestion(Optional.empty()));
            }
        });
    }

    /** Reads one line with that editor, on a new line at the end of the output. */
    <T extends Typing & TypedInput> String typed(T line, String prompt) {
        outlet.freshLine();
        line.typeAhead(keys.takeTyped());
        try {
            return ticking.during(line, () -> line.read(prompt));
        } finally {
            // The next line may be read by another editor, such as the one for a tool's input.
            if (line instanceof ScreenLine editor) {
                keys.putBack(editor.takeUnread());
            }
        }
    }

    /** Runs a long task. Meanwhile, Ctrl-C runs {@code onInterrupt}, and other keys are buffered for the next prompt. */
    <T> T working(Runnable onInterrupt, Supplier<T> work) {
        attention.turn(() -> {
            // In cooked mode, the kernel has already echoed ^C.
            outlet.print(List.of(keyboard == Keyboard.RAW ? "^C" : ""));
            // Stopping may take a while, and must not block the keyboard listener.
            new Thread(onInterrupt, "interrupt").start();
        });
        attention.listen();
        remote.get().ifPresent(commands -> commands.onStop(attention::interruptUnlessElsewhere));
        try {
            return work.get();
        } finally {
            keys.rest();
            ticking.phase("");
        }
    }

    @Override
    public EditResult edit(Path file, int line, List<LineNote> notes) {
        if (ticking.isTyping()) {
            return EditResult.NO_EDITOR;
        }
        return attention.elsewhere(() -> ticking.suspended(
                () -> editors.edit(file, line, notes, message -> showWithoutPager(Page.of(Span.plain(message))))));
    }

    int columns() {
        return pages.columns();
    }

    /** Starts showing the status in the last row. */
    void follow(Supplier<Status> status) {
        ticking.begin(status);
        terminal.handle(Signal.WINCH, signal -> ticking.soon());
    }

    /** Restores the terminal's original settings. Calling it again has no effect. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        keys.rest();
        ticking.close();
        try {
            terminal.setAttributes(attributesBefore);
            terminal.close();
        } catch (IOException e) {
            throw new UncheckedIOException(Texts.of("the terminal cannot be given back: {0}", e.getMessage()), e);
        }
    }
}
