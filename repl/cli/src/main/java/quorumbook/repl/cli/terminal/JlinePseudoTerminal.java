package quorumbook.repl.cli.terminal;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.impl.AbstractPosixTerminal;
import org.jline.terminal.impl.jni.JniNativePty;

/** A pseudo-terminal. A program whose standard streams are redirected to its device file behaves as if a user had started it. */
public final class JlinePseudoTerminal implements AutoCloseable {
    private final Terminal terminal;
    private final JniNativePty pty;

    private JlinePseudoTerminal(Terminal terminal, JniNativePty pty) {
        this.terminal = terminal;
        this.pty = pty;
    }

    /** Opens a pseudo-terminal with so many rows that the pager never starts. */
    public static JlinePseudoTerminal open() throws IOException {
        Terminal terminal = TerminalBuilder.builder()
                .system(false)
                // Dummy streams: JLine need not copy data, because the caller reads and writes the master side
                // directly.
                .streams(new ByteArrayInputStream(new byte[0]), OutputStream.nullOutputStream())
                .paused(true)
                .provider("jni")
                .type("xterm-256color")
                // More rows than /lessons and /help can have, because no user is there to answer the pager.
                .size(Size.of(100, 1000))
                .graphemeCluster(false)
                .build();
        if (terminal instanceof AbstractPosixTerminal posix && posix.getPty() instanceof JniNativePty pty) {
            return new JlinePseudoTerminal(terminal, pty);
        }
        terminal.close();
        throw new IOException("no terminal can be made on this system");
    }

    /** The device file to use for the program's standard streams. */
    public Path file() {
        return Path.of(pty.getName());
    }

    /** The program reads what is written to this stream as typed keys. */
    public OutputStream keyboard() {
        return pty.getMasterOutput();
    }

    /** The program's output. A read blocks forever once the program has exited. */
    public InputStream output() {
        return pty.getMasterInput();
    }

    @Override
    public void close() throws IOException {
        terminal.close();
    }
}
