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
import quorumbook.repl.page.Conversation.Turn;
import quorumbook.repl.page.Screen;

/** Feeds a conversation from a script, an input at a time, as if it had been typed. */
public final class ScriptedRun {
    /** Exit status of a script one of whose turns failed. */
    public static final int FAILED = 1;

    private ScriptedRun() {}

    /** Runs the script to its end, to the first failed turn or to {@code /exit}; returns the exit status. */
    public static int run(Conversation conversation, BufferedReader script, Screen screen) {
        int linesBefore = 0;
        for (String text = read(conversation, script); !text.isEmpty(); text = read(conversation, script)) {
            List<String> lines = new ArrayList<>(NormalizedText.of(InputReader.withoutMark(text))
                    .text()
                    .lines()
                    .map(String::strip)
                    .toList());
            for (String input : conversation.inputs(text)) {
                int line = linesBefore + crossOut(input, lines);
                Turn turn = conversation.submit(input);
                if (turn == Turn.FAILED) {
                    String message = Message.of(
                            "The script stopped at line {0}, because this input failed: {1}",
                            line, input.strip().lines().findFirst().orElse(""));
                    screen.stream(Screen.Stream.ERR, Message.of("{0}\n", message));
                    return FAILED;
                }
                if (turn == Turn.LEAVE) {
                    return 0;
                }
            }
            linesBefore += (int) text.lines().count();
        }
        return 0;
    }

    /** Blanks the input's lines, as a later input may equal it, and returns its line number. An added call of main gets the last. */
    private static int crossOut(String input, List<String> lines) {
        List<String> own = input.lines().map(String::strip).toList();
        int start = Collections.indexOfSubList(lines, own);
        if (start < 0) {
            return lines.size();
        }
        Collections.fill(lines.subList(start, start + own.size()), "");
        return start + 1;
    }

    /**
     * All lines that are there now, so that a piped file is read as a file is. It waits for more only if the last input
     * is not complete: the writer may be waiting for the answer. Empty at the end of the script.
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
