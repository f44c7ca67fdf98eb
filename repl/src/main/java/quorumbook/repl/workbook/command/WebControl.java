package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.RemoteCommands;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;
import quorumbook.repl.workbook.Desk;
import quorumbook.repl.workbook.web.BrowserLauncher;
import quorumbook.repl.workbook.web.LivePage;

/** Starts and stops the live page of one workbook. */
final class WebControl implements AutoCloseable {
    private final RemoteCommands commands = new RemoteCommands();
    private Optional<LivePage> page = Optional.empty();

    RemoteCommands commands() {
        return commands;
    }

    boolean isOpen() {
        return page.isPresent();
    }

    /** @param current the desk that input goes to: the lesson's or the playground's */
    Reply run(Desk lesson, Supplier<Desk> current, Words words) throws InterruptedException {
        if (words.all().equals(List.of(WebCommand.STOP))) {
            String sentence = isOpen() ? "The page has ended." : "No page is open.";
            close();
            return Reply.done(Page.of(Span.plain(sentence)));
        }
        if (!words.isEmpty() && !words.all().equals(List.of(WebCommand.NO_OPEN))) {
            return Reply.refused("Type /web, /web --no-open or /web stop.");
        }
        if (page.isEmpty()) {
            current.get().screen().busy("starting the page");
            page = Optional.of(LivePage.start(lesson, current, commands));
        }
        boolean opening = words.isEmpty()
                && lesson.screen().isAttended()
                && BrowserLauncher.open(page.get().singleUseAddress());
        return Reply.done(Page.writing()
                .line(Span.plain(opening ? "Opening your cluster in the browser:" : "Open your cluster in a browser:"))
                .verbatim(Tone.CODE, page.get().address().toString())
                .line(Span.faint("The address works on this machine only, until /web stop or /exit."))
                .done());
    }

    @Override
    public void close() {
        page.ifPresent(LivePage::close);
        page = Optional.empty();
    }
}
