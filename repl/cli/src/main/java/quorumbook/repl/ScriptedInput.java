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

    private final InputStream picture;
    private final OutputStream keyboard;

    ScriptedInput(InputStream picture, OutputStream keyboard) {
        this.picture = picture;
        this.keyboard = keyboard;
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
                keyboard.write((line + "\r").getBytes(StandardCharsets.UTF_8));
                keyboard.flush();
            }
            while (picture.read() >= 0) {
                // Discard the output, so that the program does not block on a full terminal buffer.
            }
        } catch (IOException e) {
            // The terminal is closed, so the program has exited too.
            return;
        }
    }

    private boolean awaitPrompt() throws IOException {
        int seen = 0;
        while (seen < PROMPT.length) {
            int painted = picture.read();
            if (painted < 0) {
                return false;
            }
            seen = painted == PROMPT[seen] ? seen + 1 : painted == PROMPT[0] ? 1 : 0;
        }
        return true;
    }
}
