package quorumbook.repl.cli.terminal;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.UserInterruptException;
import quorumbook.labs.io.Unexpected;
import quorumbook.repl.cli.terminal.Keys.Keyboard;
import quorumbook.repl.page.Conversation;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.look.DisplayMode;

/** The read-eval-print loop: reads inputs and submits them to the {@link Conversation} until the user exits. */
public final class InteractivePrompt {
    private static final Duration DOUBLE_CTRL_C_INTERVAL = Duration.ofSeconds(1);
    private static final int HISTORY_LINES = 5000;

    private final Conversation conversation;
    private final InteractiveScreen screen;
    private final Path history;
    private String lastStatus = "";
    private Instant lastCtrlC = Instant.EPOCH;

    private InteractivePrompt(Conversation conversation, InteractiveScreen screen, Path history) {
        this.conversation = conversation;
        this.screen = screen;
        this.history = history;
    }

    /** Runs the loop until {@code /exit} or Ctrl-D, and returns the exit code 0, even if inputs have failed. */
    public static int run(Conversation conversation, InteractiveScreen screen, Path history) {
        return run(conversation, screen, history, List.of());
    }

    /** Runs the inputs {@code first}, which Ctrl-C can stop like any other, and then the loop. */
    public static int run(Conversation conversation, InteractiveScreen screen, Path history, List<String> first) {
        new InteractivePrompt(conversation, screen, history).loop(first);
        return 0;
    }

    private void loop(List<String> first) {
        screen.follow(conversation::status);
        screen.acceptFrom(conversation::remoteCommands);
        InputSource line = screen.keyboard() == Keyboard.COOKED ? cookedInput() : lineEditorInput();
        boolean showsOffer = true;
        InputResult turn = InputResult.DONE;
        for (String input : first) {
            turn = submit(input);
        }
        while (turn != InputResult.LEAVE) {
            try {
                String input =
                        line.read(showsOffer ? conversation.suggestedInput().orElse("") : "");
                showsOffer = true;
                turn = input.isBlank() ? turn : submit(withoutLineEnd(input));
            } catch (UserInterruptException e) {
                showsOffer = !e.getPartialLine().isEmpty();
                onCtrlC(e.getPartialLine());
            } catch (EndOfFileException e) {
                return;
            }
        }
    }

    /** Removes trailing line breaks, which a pasted block usually has. */
    private static String withoutLineEnd(String input) {
        return input.endsWith("\n") ? withoutLineEnd(input.substring(0, input.length() - 1)) : input;
    }

    /** Reads one input. If the user only presses Enter, returns {@code offered}, the input that the prompt suggests. */
    private interface InputSource {
        String read(String offered);
    }

    private InputSource cookedInput() {
        return offered -> {
            printStatusAndOffer(offered);
            CookedLine line = new CookedLine(screen.terminal());
            StringBuilder input = new StringBuilder(screen.readLine(
                    new CookedLine(screen.terminal(), conversation.remoteCommands()), conversation.prompt()));
            if (input.isEmpty()) {
                return offered;
            }
            while (conversation.isUnfinished(input.toString())) {
                input.append('\n').append(screen.readLine(line, LineEditor.CONTINUATION_PROMPT));
            }
            return input.toString();
        };
    }

    private InputSource lineEditorInput() {
        PromptLineEditor line = new PromptLineEditor(
                screen.terminal(),
                screen.updater().bottom(),
                screen.updater()::updateSoon,
                conversation,
                screen.displayMode(),
                screen::show);
        enableHistory(line);
        return offered -> {
            printStatusAndOffer(offered);
            line.offer(offered);
            return screen.readLine(line, conversation.prompt());
        };
    }

    /** Prints the status and the input that Enter would run as ordinary lines, if the terminal cannot display them in place. */
    private void printStatusAndOffer(String offered) {
        DisplayMode displayMode = screen.displayMode();
        if (!screen.updater().hasStatusLine()) {
            String sentence = StatusFormat.sentence(conversation.status(), displayMode);
            if (!sentence.equals(lastStatus)) {
                screen.printLine(sentence);
                lastStatus = sentence;
            }
        }
        boolean isOfferInvisible = displayMode.colours() == DisplayMode.Colours.OFF
                || displayMode.redrawing() == DisplayMode.Redrawing.APPEND_ONLY;
        if (isOfferInvisible && Conversation.needsMore(offered)) {
            screen.show(Page.of(Span.faint("Type your answer: "), Span.code(offered + "…")));
        } else if (isOfferInvisible && !offered.isEmpty()) {
            screen.show(Page.builder()
                    .indented(12, Span.faint("Enter runs: "), Span.code(offered.replace("\n", "\n            ")))
                    .build());
        }
    }

    private InputResult submit(String input) {
        try {
            return screen.runInterruptibly(conversation::interrupt, () -> conversation.submitAll(input));
        } catch (RuntimeException e) {
            screen.show(Page.of(Span.bad(Unexpected.report(e)))
                    .then(Page.of(Span.plain("If the lab no longer works, /reset starts it again."))));
            return InputResult.FAILED;
        }
    }

    private void onCtrlC(String typed) {
        Instant now = Instant.now();
        if (typed.isEmpty() && Duration.between(lastCtrlC, now).compareTo(DOUBLE_CTRL_C_INTERVAL) < 0) {
            screen.show(Page.of(Span.faint("/exit or Ctrl-D leaves the workbook; your progress is kept")));
        }
        lastCtrlC = now;
    }

    private void enableHistory(PromptLineEditor line) {
        line.setVariable(LineReader.HISTORY_SIZE, HISTORY_LINES);
        line.setVariable(LineReader.HISTORY_FILE_SIZE, HISTORY_LINES);
        try {
            new InputHistoryFile(history).prepare();
            line.setVariable(LineReader.HISTORY_FILE, history);
        } catch (IOException e) {
            screen.show(Page.of(Span.warning("what you type will not be remembered: "), Span.plain(e.toString())));
        }
    }
}
