package quorumbook.repl.workbook.command;

import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;

/** Goes on. */
final class NextCommand implements Command {
    @Override
    public String name() {
        return "next";
    }

    @Override
    public String usage() {
        return "/next";
    }

    @Override
    public String about() {
        return "go to the next part or lesson";
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        return desk.next()
                .map(Reply::done)
                .orElseGet(() -> Reply.done(
                        Page.of(Span.good("That was the last lesson. /lessons shows which ones you have solved."))));
    }
}
