package quorumbook.repl.cli.terminal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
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
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.PageWriter;

/**
 * The {@link Screen} of an interactive terminal. Pages and program output scroll, the prompt follows them, and the last row shows the
 * status.
 */
public final class InteractiveScreen implements Screen, AutoCloseable {
    private static final int MAX_WAIT_FOR_PROMPT_MILLIS = 500;

    private final Terminal terminal;
    private final Attributes attributesBefore;
    private final DisplayMode displayMode;
    private final Keyboard keyboard;
    private final PageWriter writer;
    private final Keys keys;
    private final ScreenUpdater updater;
    private final TerminalPrinter printer;
    private final CtrlCHandler ctrlC;
    private final PagedOutput pagedOutput;
    private final Editors editors;
    /** Pasted lines that a program has not read yet. They are kept apart from other keys, so that they never run at the prompt. */
    private final Deque<String> unread = new ConcurrentLinkedDeque<>();

    private final CountDownLatch firstPrompt = new CountDownLatch(1);
    private volatile Supplier<Optional<RemoteCommands>> remote = Optional::empty;
    private boolean closed;

    private InteractiveScreen(Terminal terminal, Map<String, String> environment) {
        this.terminal = terminal;
        displayMode = Terminals.displayMode(terminal, environment);
        keyboard = Terminals.isDumb(environment) ? Keyboard.COOKED : Keyboard.RAW;
        writer = new PageWriter(displayMode);
        ScrollArea scrollArea = new ScrollArea(terminal);
        keys = new Keys(terminal, keyboard);
        updater = new ScreenUpdater(terminal, displayMode, scrollArea);
        printer = new TerminalPrinter(scrollArea, updater, displayMode);
        ctrlC = new CtrlCHandler(keys);
        pagedOutput = new PagedOutput(terminal, displayMode, scrollArea, printer, keys, ctrlC, updater);
        // Stay in raw mode until close(), so that keys typed between prompts are neither echoed nor lost.
        attributesBefore = keyboard == Keyboard.COOKED ? terminal.getAttributes() : terminal.enterRawMode();
        editors = new Editors(terminal, attributesBefore, displayMode, ExternalEditor.of(environment));
    }

    /** Opens the terminal of this process. Empty unless both standard input and standard output are a terminal. */
    public static Optional<InteractiveScreen> open(Map<String, String> environment) {
        return Terminals.open(environment).map(terminal -> {
            InteractiveScreen screen = new InteractiveScreen(terminal, environment);
            Runtime.getRuntime().addShutdownHook(new Thread(screen.updater::abort, "screen-end"));
            return screen;
        });
    }

    public DisplayMode displayMode() {
        return displayMode;
    }

    Terminal terminal() {
        return terminal;
    }

    /** Prints one line that is already rendered. */
    void printLine(String line) {
        printer.print(List.of(line));
    }

    ScreenUpdater updater() {
        return updater;
    }

    Keyboard keyboard() {
        return keyboard;
    }

    @Override
    public void show(Page page) {
        if (page.isEmpty()) {
            return;
        }
        if (updater.isTyping()) {
            updater.queueOutput(writer.text(page, columns()));
            return;
        }
        if (remote.get().filter(RemoteCommands::isRemote).isPresent()) {
            showWithoutPager(page);
        } else {
            pagedOutput.show(writer.rows(page, columns()), remote.get());
        }
    }

    /** Shows the page without the pager, for a learner who works in the browser and would not see that the pager blocks the prompt. */
    public void showWithoutPager(Page page) {
        printer.print(writer.text(page, columns()).lines().toList());
    }

    void acceptFrom(Supplier<Optional<RemoteCommands>> commands) {
        remote = commands;
    }

    @Override
    public void stream(Stream stream, String text) {
        String content = Translator.current().value(text);
        // A program's output stays unchanged, so that it can be copied. Quorumbook's own messages are wrapped between
        // words.
        boolean isOwnMessage = stream == Stream.ERR && Texts.sourceOf(text).isPresent() && content.matches("\\S.*\n");
        printer.stream(
                stream,
                isOwnMessage ? writer.text(Page.of(Span.plain(content.strip())), columns()) : content,
                columns());
    }

    @Override
    public void showEvent(Page page) {
        if (!page.isEmpty()) {
            updater.queueNotice(writer.text(page, columns()));
        }
    }

    /** Shows a changing page until any key or Ctrl-C is pressed. The last version of the page stays in the scrolling output. */
    @Override
    public void follow(Callable<Page> content) throws Exception {
        PageFollower follower = new PageFollower(terminal, displayMode, keys);
        Runnable before = ctrlC.replaceAction(() -> {
            if (keyboard == Keyboard.COOKED) {
                // The kernel has echoed ^C and left the cursor after it, so start a new line.
                printer.print(List.of(""));
            }
            keys.putBack(Keys.CTRL_C);
        });
        keys.takeTyped();
        updater.phase("");
        try {
            if (displayMode.redrawing() == DisplayMode.Redrawing.APPEND_ONLY) {
                follower.followByAppending(content, printer::print);
            } else {
                printer.print(updater.whileSuspended(() -> follower.followByRedrawing(content)));
            }
        } finally {
            ctrlC.replaceAction(before);
        }
    }

    @Override
    public void busy(String phase) {
        updater.phase(phase);
    }

    @Override
    public void idle() {
        updater.phase("");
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
        if (updater.isTyping()) {
            // The user is typing at the prompt, and that input is not meant for the background program that asks here.
            return Optional.empty();
        }
        return ctrlC.whileSuspended(() -> {
            remote.get().ifPresent(commands -> commands.setQuestion(Optional.of(prompt)));
            try {
                String line = keyboard == Keyboard.COOKED
                        ? readLine(new CookedLine(terminal, remote.get()), prompt)
                        : readLine(
                                new AnswerEditor(terminal, updater.bottom(), updater::updateSoon, remote, unread),
                                prompt);
                if (line.equals(RemoteCommands.CANCEL)) {
                    throw new UserInterruptException("");
                }
                return Optional.of(line).filter(any -> !line.equals(RemoteCommands.END));
            } catch (EndOfFileException e) {
                return Optional.empty();
            } catch (UserInterruptException e) {
                ctrlC.interruptSoon();
                return Optional.empty();
            } finally {
                remote.get().ifPresent(commands -> commands.setQuestion(Optional.empty()));
            }
        });
    }

    /** Reads one line with that editor, on a new line at the end of the output. */
    <T extends ActiveInput & TypedInput> String readLine(T line, String prompt) {
        printer.freshLine();
        line.typeAhead(keys.takeTyped());
        firstPrompt.countDown();
        try {
            return updater.whileTyping(line, () -> line.read(prompt));
        } finally {
            // Return unread keys to the buffer, because another line editor may read the next line, such as the editor
            // for a tool's input.
            if (line instanceof LineEditor editor) {
                keys.putBack(editor.takeUnread());
            }
        }
    }

    /**
     * Lets background work wait until the first prompt is being drawn, so that the two do not compete for processors. The wait is short,
     * because a pager or a first input may come before that prompt.
     */
    public void awaitFirstPrompt() {
        try {
            var unused = firstPrompt.await(MAX_WAIT_FOR_PROMPT_MILLIS, TimeUnit.MILLISECONDS);
            firstPrompt.countDown();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Runs a long task. Meanwhile, Ctrl-C runs {@code onInterrupt}, and other keys are buffered for the next prompt. */
    <T> T runInterruptibly(Runnable onInterrupt, Supplier<T> work) {
        ctrlC.replaceAction(() -> {
            // In cooked mode, the kernel has already echoed ^C.
            printer.print(List.of(keyboard == Keyboard.RAW ? "^C" : ""));
            // Stopping may take a while, and must not block the keyboard listener.
            new Thread(onInterrupt, "interrupt").start();
        });
        ctrlC.listen();
        remote.get().ifPresent(commands -> commands.onStop(ctrlC::interruptUnlessSuspended));
        try {
            return work.get();
        } finally {
            keys.stopListening();
            updater.phase("");
            discardUnread();
        }
    }

    private void discardUnread() {
        unread.remove(RemoteCommands.END);
        if (!unread.isEmpty()) {
            showWithoutPager(Page.of(Span.warning(Texts.of(
                    "Not all pasted lines were read. Lines left out: {0}, beginning with '{1}'.",
                    unread.size(), unread.element().strip()))));
            unread.clear();
        }
    }

    @Override
    public EditResult edit(Path file, int line, List<LineNote> notes) {
        if (updater.isTyping()) {
            return EditResult.NO_EDITOR;
        }
        return ctrlC.whileSuspended(() -> updater.whileSuspended(
                () -> editors.edit(file, line, notes, message -> showWithoutPager(Page.of(Span.plain(message))))));
    }

    int columns() {
        return pagedOutput.columns();
    }

    /** Starts showing the status in the last row. */
    void follow(Supplier<Status> status) {
        updater.showStatus(status);
        terminal.handle(Signal.WINCH, signal -> updater.updateSoon());
    }

    /** Restores the terminal's original settings. Calling it again has no effect. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        keys.stopListening();
        updater.close();
        try {
            terminal.setAttributes(attributesBefore);
            terminal.close();
        } catch (IOException e) {
            throw new UncheckedIOException(Texts.of("the terminal cannot be given back: {0}", e.getMessage()), e);
        }
    }
}
