package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Words;
import quorumbook.repl.page.Conversation;
import quorumbook.repl.page.Conversation.Turn;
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

    private final RemoteCommands clicks;
    private final Conversation conversation;
    private volatile Optional<LivePage> page = Optional.empty();

    WebCommand(RemoteCommands clicks, Conversation conversation) {
        this.conversation = conversation;
        this.clicks = clicks;
    }

    boolean isOpen() {
        return page.isPresent();
    }

    /** Runs a text that was entered. No click comes between its inputs, and the page gets its output. */
    Turn around(String text, Supplier<Turn> run) {
        clicks.inputStarted(text.strip());
        try {
            return page.isPresent() ? page.get().recording(text, run) : run.get();
        } finally {
            clicks.inputEnded();
        }
    }

    @Override
    public List<String> choices(Workbook workbook, Words before) {
        return before.isEmpty() ? List.of(NO_OPEN, STOP) : List.of();
    }

    @Override
    public Reply run(Workbook workbook, Words words) throws InterruptedException {
        if (words.text().equals(STOP)) {
            String message = isOpen() ? "The page has ended." : "No page is open.";
            close();
            return Reply.done(Page.of(Span.plain(message)));
        }
        if (!words.isEmpty() && !words.text().equals(NO_OPEN)) {
            return Reply.refused("Type /web, /web --no-open or /web stop.");
        }
        boolean showsFailure =
                workbook.playground().isEmpty() && workbook.lesson().offer().take(FailureOffer.COMMAND);
        if (page.isEmpty()) {
            workbook.screen().busy("starting the page");
            page = Optional.of(LivePage.start(workbook, clicks, conversation));
        }
        boolean opening = words.isEmpty()
                && workbook.screen().isAttended()
                && !workbook.screen().isInPage()
                && page.get().openInBrowser();
        Span ofWorkbook =
                Span.plain(opening ? "Opening the workbook in the browser:" : "Open the workbook in a browser:");
        Span ofFailure = Span.plain(
                opening ? "Opening the failing case in the browser:" : "Open the failing case in a browser:");
        return Reply.done(Page.writing()
                .line(showsFailure ? ofFailure : ofWorkbook)
                .verbatim(Tone.CODE, page.get().address().toString())
                .line(Span.faint("The address works on this machine only, until /web stop or /exit."))
                .line(Span.faint("Keep it to yourself: whoever opens it can run code as you."))
                .done());
    }

    @Override
    public void close() {
        page.ifPresent(LivePage::close);
        page = Optional.empty();
    }
}
