package quorumbook.repl.workbook.command;

import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;

/** Goes back. */
final class BackCommand implements Command {
    @Override
    public String name() {
        return "back";
    }

    @Override
    public String usage() {
        return "/back";
    }

    @Override
    public String about() {
        return "go to the previous part or lesson";
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        return desk.back()
                .map(Reply::done)
                .orElseGet(() ->
                        Reply.done(Page.of(Span.plain("You are at the start of the course. Type /next to continue."))));
    }
}
