package quorumbook.repl.cli.terminal;

import java.io.PrintStream;
import java.util.Optional;
import java.util.stream.Stream;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Screen;
import quorumbook.repl.page.look.DisplayMode;
import quorumbook.repl.page.look.EscapeFilter;
import quorumbook.repl.page.look.PageWriter;

/**
 * A non-interactive {@link Screen}, which never reads input. Pages and output go to {@code out}, errors and progress messages to
 * {@code err}. Thread-safe.
 */
public final class PlainScreen implements Screen {
    private final PrintStream out;
    private final PrintStream err;
    private final PageWriter writer;
    private final EscapeFilter outFilter;
    private final EscapeFilter errFilter;
    private boolean outAtLineStart = true;
    private boolean errAtLineStart = true;
    private String phase = "";

    public PlainScreen(DisplayMode displayMode, PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
        writer = new PageWriter(displayMode);
        outFilter = new EscapeFilter(displayMode.colours());
        errFilter = new EscapeFilter(displayMode.colours());
    }

    /** The screen of a program whose output goes to a pipe or a file. */
    public static PlainScreen ofStandardStreams() {
        return new PlainScreen(
                StandardStreams.displayMode(System.getenv(), DisplayMode.Output.PIPE), System.out, System.err);
    }

    @Override
    public synchronized void show(Page page) {
        if (page.isEmpty()) {
            return;
        }
        out.print(outFilter.reset());
        if (!outAtLineStart) {
            out.print('\n');
        }
        out.print(writer.text(page, DisplayMode.UNKNOWN_COLUMNS));
        out.flush();
        outAtLineStart = true;
    }

    @Override
    public synchronized void stream(Stream stream, String english) {
        String text = Translator.current().value(english);
        if (stream == Stream.OUT) {
            outAtLineStart = print(out, outFilter.filter(text), outAtLineStart);
        } else {
            errAtLineStart = print(err, errFilter.filter(text), errAtLineStart);
        }
    }

    @Override
    public void showEvent(Page page) {
        show(page);
    }

    @Override
    public synchronized void busy(String phase) {
        if (!phase.equals(this.phase)) {
            this.phase = phase;
            errAtLineStart = print(
                    err, (errAtLineStart ? "" : "\n") + Translator.current().text(phase) + " ...\n", true);
        }
    }

    @Override
    public synchronized void idle() {
        phase = "";
    }

    /** Always returns end of input, because the script on standard input is for the workbook and not for the programs that it starts. */
    @Override
    public Optional<String> ask(String prompt) {
        return Optional.empty();
    }

    private static boolean print(PrintStream stream, String text, boolean atLineStart) {
        stream.print(text);
        stream.flush();
        return text.isEmpty() ? atLineStart : text.endsWith("\n");
    }
}
