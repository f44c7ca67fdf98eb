package quorumbook.repl.cli.terminal;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import quorumbook.labs.kit.Message;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.NormalizedText;
import quorumbook.repl.page.Conversation;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.Screen;

/** Submits the inputs of a script to a {@link Conversation} one at a time, as if they had been typed. */
public final class ScriptedRun {
    /** The exit status if an input of the script fails. */
    public static final int FAILED = 1;

    private ScriptedRun() {}

    /** Runs the script until its end, the first failed input or {@code /exit}, and returns the exit status. */
    public static int run(Conversation conversation, BufferedReader script, Screen screen) {
        int linesBefore = 0;
        for (String text = read(conversation, script); !text.isEmpty(); text = read(conversation, script)) {
            List<String> lines = new ArrayList<>(NormalizedText.of(InputReader.withoutByteOrderMark(text))
                    .text()
                    .lines()
                    .map(String::strip)
                    .toList());
            for (String input : conversation.inputs(text)) {
                int line = linesBefore + consumeLines(input, lines);
                InputResult turn = conversation.submit(input);
                if (turn == InputResult.FAILED) {
                    String message = Message.of(
                            "The script stopped at line {0}, because this input failed: {1}",
                            line, input.strip().lines().findFirst().orElse(""));
                    screen.stream(Screen.Stream.ERR, Message.of("{0}\n", message));
                    return FAILED;
                }
                if (turn == InputResult.LEAVE) {
                    return 0;
                }
            }
            linesBefore += (int) text.lines().count();
        }
        return 0;
    }

    /**
     * Returns the input's line number, and clears its lines so that a later, equal input does not match them again. An input that is not in
     * the script, such as an added call of main, gets the last line number.
     */
    private static int consumeLines(String input, List<String> lines) {
        List<String> inputLines = input.lines().map(String::strip).toList();
        int start = Collections.indexOfSubList(lines, inputLines);
        if (start < 0) {
            return lines.size();
        }
        Collections.fill(lines.subList(start, start + inputLines.size()), "");
        return start + 1;
    }

    /**
     * Reads all lines that are available, so that a piped file is handled as a whole. It waits for more only if the last input is
     * incomplete, because the writing process may be waiting for output. Returns an empty string at the end of the script.
     */
    private static String read(Conversation conversation, BufferedReader script) {
        StringBuilder text = new StringBuilder();
        try {
            for (String line = script.readLine(); line != null; line = script.readLine()) {
                text.append(line).append('\n');
                if (!script.ready() && !conversation.isUnfinished(text.substring(0, text.length() - 1))) {
                    break;
                }
            }
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException("the script on standard input cannot be read any further", e);
        }
    }
}
