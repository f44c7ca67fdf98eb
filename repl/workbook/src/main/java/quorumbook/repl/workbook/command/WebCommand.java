package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.page.Conversation;
import quorumbook.repl.page.Conversation.InputResult;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.RemoteCommands;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;
import quorumbook.repl.workbook.Workbook;
import quorumbook.repl.workbook.web.LivePage;

/** Starts and stops the live page. */
final class WebCommand implements CommandHandler<Workbook>, AutoCloseable {
    private static final String NO_OPEN = "--no-open";
    private static final String STOP = "stop";
    private static final String PORT = "--port";
    private static final String PORT_VARIABLE = "QUORUMBOOK_PORT";

    private final RemoteCommands pageCommands;
    private final Conversation conversation;
    private volatile Optional<LivePage> page = Optional.empty();
    private boolean hasTerminal = true;

    WebCommand(RemoteCommands pageCommands, Conversation conversation) {
        this.conversation = conversation;
        this.pageCommands = pageCommands;
    }

    void noteNoTerminal() {
        hasTerminal = false;
    }

    boolean isOpen() {
        return page.isPresent();
    }

    /** Runs entered text and copies its output to the live page. Commands from the page cannot run until all of the text has run. */
    InputResult around(String text, Supplier<InputResult> run) {
        pageCommands.inputStarted(text.strip());
        try {
            return page.isPresent() ? page.get().runAndRecord(text, run) : run.get();
        } finally {
            pageCommands.inputEnded();
        }
    }

    @Override
    public List<String> choices(Workbook workbook, CommandArguments before) {
        return before.isEmpty() ? List.of(NO_OPEN, PORT, STOP) : List.of();
    }

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) throws InterruptedException {
        if (arguments.text().equals(STOP)) {
            return stop();
        }
        List<String> options = new ArrayList<>(List.of(arguments.text().split("[\\s=]+", -1)));
        options.remove("");
        boolean mayOpen = !options.remove(NO_OPEN);
        boolean hasPort = options.size() == 2 && options.get(0).equals(PORT);
        if (!options.isEmpty() && !hasPort) {
            return Reply.refused("Type /web, /web --no-open, /web --port 8111 or /web stop.");
        }
        int port = hasPort ? LivePage.port(PORT, options.get(1)) : defaultPort();
        if (hasPort && page.filter(open -> open.address().getPort() != port).isPresent()) {
            return Reply.refused("The page already has another port. Type /web stop in the terminal first.");
        }
        boolean showsFailure =
                workbook.playground().isEmpty() && workbook.lesson().offer().take(FailureOffer.COMMAND);
        if (page.isEmpty()) {
            workbook.screen().busy("starting the page");
            page = Optional.of(LivePage.start(workbook, pageCommands, conversation, port));
        }
        boolean opening = mayOpen
                && workbook.screen().isAttended()
                && !workbook.screen().isInputFromLivePage()
                && page.get().openInBrowser();
        Span workbookIntro =
                Span.plain(opening ? "Opening the workbook in the browser:" : "Open the workbook in a browser:");
        Span failureIntro = Span.plain(
                opening ? "Opening the failing case in the browser:" : "Open the failing case in a browser:");
        return Reply.done(Page.builder()
                .line(showsFailure ? failureIntro : workbookIntro)
                .verbatim(Tone.CODE, page.get().address().toString())
                .line(Span.strong(lifetimeNotice(workbook)))
                .line(Span.faint("The address works on this machine, or through a forwarded port."))
                .line(Span.faint("Keep it to yourself: whoever opens it can run code as you."))
                .build());
    }

    private String lifetimeNotice(Workbook workbook) {
        if (!workbook.screen().isAttended()) {
            return "The page ends with the last line of this script.";
        }
        return hasTerminal
                ? "Keep this terminal open while you use the page. /exit ends both."
                : Texts.of(
                        "To end Quorumbook, type /exit in the page, or end process {0}.",
                        Long.toString(ProcessHandle.current().pid()));
    }

    private static int defaultPort() {
        String chosen = System.getenv().getOrDefault(PORT_VARIABLE, "");
        return chosen.isEmpty() ? 0 : LivePage.port(PORT_VARIABLE, chosen);
    }

    private Reply stop() {
        if (!hasTerminal) {
            return Reply.refused("There is no terminal to continue in. /exit ends Quorumbook.");
        }
        String message = isOpen() ? "The page has ended." : "No page is open.";
        if (page.isPresent()) {
            page.get().noteThatWorkbookContinues();
        }
        close();
        return Reply.done(Page.of(Span.plain(message)));
    }

    @Override
    public void close() {
        // Not page.ifPresent(LivePage::close), which would load the web server's classes even without a page.
        if (page.isPresent()) {
            page.get().close();
        }
        page = Optional.empty();
    }
}
