package quorumbook.repl;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import quorumbook.labs.io.DaemonThreads;

/** Types the next line of a script into a terminal each time the prompt waits for input. */
final class ScriptedInput {
    /** The escape sequence that enables bracketed paste. The prompt sends it when it begins to read a line. */
    private static final byte[] PROMPT = "\u001b[?2004h".getBytes(StandardCharsets.US_ASCII);

    private final InputStream terminalOutput;
    private final OutputStream terminalInput;

    ScriptedInput(InputStream terminalOutput, OutputStream terminalInput) {
        this.terminalOutput = terminalOutput;
        this.terminalInput = terminalInput;
    }

    /** Types the lines on a daemon thread, which then keeps reading the terminal's output until the terminal is closed. */
    void type(List<String> lines) {
        DaemonThreads.start("quorumbook-typist", () -> typeAll(lines));
    }

    private void typeAll(List<String> lines) {
        try {
            for (String line : lines) {
                if (!awaitPrompt()) {
                    return;
                }
                terminalInput.write((line + "\r").getBytes(StandardCharsets.UTF_8));
                terminalInput.flush();
            }
            while (terminalOutput.read() >= 0) {
                // Discard the output, so that the program does not block on a full terminal buffer.
            }
        } catch (IOException e) {
            // The terminal is closed, so the program has exited too.
            return;
        }
    }

    private boolean awaitPrompt() throws IOException {
        int matched = 0;
        while (matched < PROMPT.length) {
            int next = terminalOutput.read();
            if (next < 0) {
                return false;
            }
            matched = next == PROMPT[matched] ? matched + 1 : next == PROMPT[0] ? 1 : 0;
        }
        return true;
    }
}
