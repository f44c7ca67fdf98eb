package quorumbook.repl.cli.terminal;

import java.io.PrintStream;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.jline.terminal.spi.SystemStream;
import org.jline.terminal.spi.TerminalProvider;
import org.jline.utils.AttributedString;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.look.DisplayMode;

/**
 * A {@link Screen} for long, non-interactive work. Pages scroll, and progress lines below them are updated in place if the terminal allows
 * that. Ctrl-C has its default effect and exits the program. Thread-safe.
 */
public final class ProgressScreen implements Screen {
    private static final String UP = "\u001b[A";
    private static final String ERASE = "\r\u001b[K";

    private final PlainScreen pages;
    private final PrintStream err;
    private final DisplayMode displayMode;
    private final IntSupplier columns;
    private List<String> lines = List.of();
    private int shownLineCount;

    ProgressScreen(DisplayMode displayMode, PrintStream out, PrintStream err, IntSupplier columns) {
        this.pages = new PlainScreen(displayMode, out, err);
        this.err = err;
        this.displayMode = displayMode;
        this.columns = columns;
    }

    /** Progress lines go to standard error, and pages to standard output. */
    public static ProgressScreen ofStandardStreams(Map<String, String> environment) {
        TerminalProvider provider = Terminals.provider();
        boolean isErrTerminal = provider.isSystemStream(SystemStream.Error);
        DisplayMode displayMode = StandardStreams.displayMode(
                environment, isErrTerminal ? DisplayMode.Output.TERMINAL : DisplayMode.Output.PIPE);
        boolean areBothTerminals = isErrTerminal && provider.isSystemStream(SystemStream.Output);
        DisplayMode effectiveMode = areBothTerminals
                ? displayMode
                : new DisplayMode(DisplayMode.Colours.OFF, displayMode.symbols(), displayMode.redrawing());
        return new ProgressScreen(effectiveMode, System.out, System.err, () -> width(provider));
    }

    private static int width(TerminalProvider provider) {
        int width = provider.systemStreamWidth(SystemStream.Error);
        return width > 0 ? width : DisplayMode.UNKNOWN_COLUMNS;
    }

    /** Whether progress lines are updated in place. If so, they may change every second. Otherwise, callers should update them rarely. */
    public boolean isRepainted() {
        return displayMode.redrawing() == DisplayMode.Redrawing.IN_PLACE;
    }

    @Override
    public synchronized void show(Page page) {
        erase();
        pages.show(page);
        render();
    }

    @Override
    public synchronized void stream(Stream stream, String text) {
        erase();
        pages.stream(stream, text);
    }

    @Override
    public void showEvent(Page page) {
        show(page);
    }

    @Override
    public synchronized void busy(String phase) {
        if (!isRepainted()) {
            pages.busy(phase);
            return;
        }
        lines = displayMode.displayText(phase).lines().toList();
        render();
    }

    @Override
    public synchronized void idle() {
        erase();
        lines = List.of();
        pages.idle();
    }

    private void render() {
        int width = Math.max(1, columns.getAsInt() - 1);
        // Use a single write, so that the progress lines do not flicker.
        err.print(eraseSequence()
                + lines.stream()
                        .map(line -> ERASE + new AttributedString(line).columnSubSequence(0, width))
                        .collect(Collectors.joining("\n")));
        err.flush();
        shownLineCount = lines.size();
    }

    private void erase() {
        err.print(eraseSequence());
        err.flush();
        shownLineCount = 0;
    }

    /** The escape sequence that erases the progress lines and moves the cursor to their start. */
    private String eraseSequence() {
        return String.join(UP, Collections.nCopies(shownLineCount, ERASE));
    }

    @Override
    public Optional<String> ask(String prompt) {
        return Optional.empty();
    }
}
