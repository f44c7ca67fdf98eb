package quorumbook.repl.cli.terminal;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Optional;
import org.jline.reader.EndOfFileException;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.utils.NonBlockingReader;
import quorumbook.repl.page.RemoteCommands;

/** Reads a line from a dumb terminal in cooked mode: the kernel does the line editing, and this class only appends text. */
final class CookedLine implements ActiveInput, TypedInput {
    private final Terminal terminal;
    private final Optional<RemoteCommands> remote;
    private String prompt = "";

    CookedLine(Terminal terminal) {
        this(terminal, Optional.empty());
    }

    /** {@link #read} also returns a command from the web page as if it had been typed. A half-typed line stays in the kernel's buffer. */
    CookedLine(Terminal terminal, Optional<RemoteCommands> remote) {
        this.terminal = terminal;
        this.remote = remote;
    }

    @Override
    public void typeAhead(String keys) {
        // Nothing to do: the keys that were typed ahead are still in the kernel's buffer.
    }

    @Override
    public String read(String prompt) {
        this.prompt = prompt;
        Thread reading = Thread.currentThread();
        terminal.handle(Terminal.Signal.INT, signal -> reading.interrupt());
        write(prompt);
        StringBuilder line = new StringBuilder();
        try {
            while (true) {
                int c = terminal.reader()
                        .read(remote.isPresent() ? RemoteCommands.POLL_INTERVAL.toMillis() : Keys.READ_TIMEOUT_MILLIS);
                Optional<String> command = c == NonBlockingReader.READ_EXPIRED && line.isEmpty()
                        ? remote.flatMap(RemoteCommands::take)
                        : Optional.empty();
                if (command.isPresent()) {
                    write("\n" + prompt + command.get() + "\n");
                    return command.get();
                }
                if (c == '\n') {
                    return line.toString();
                }
                if (c == NonBlockingReader.EOF) {
                    write("\n");
                    if (!line.isEmpty()) {
                        // Ctrl-D has sent this text without a line break.
                        return line.toString();
                    }
                    throw new EndOfFileException();
                }
                if (c >= 0 && c != '\r') {
                    line.append((char) c);
                }
            }
        } catch (InterruptedIOException e) {
            // On Ctrl-C, the kernel has discarded the half-typed line.
            write("\n");
            throw new UserInterruptException(line.toString());
        } catch (IOException e) {
            throw new EndOfFileException(e);
        } finally {
            terminal.handle(Terminal.Signal.INT, Terminal.SignalHandler.SIG_IGN);
        }
    }

    private void write(String text) {
        terminal.writer().write(text);
        terminal.writer().flush();
    }

    @Override
    public void printAbove(String text) {
        write("\n" + text + prompt);
    }

    @Override
    public void withInputLocked(Runnable drawing) {
        drawing.run();
    }

    @Override
    public void moveToStart(Size size) {}

    @Override
    public void redraw(Size size) {}
}
