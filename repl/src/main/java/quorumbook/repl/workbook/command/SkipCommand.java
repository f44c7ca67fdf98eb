package quorumbook.repl.workbook.command;

import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;

/** Leaves an exercise unsolved for now. */
final class SkipCommand implements Command {
    @Override
    public String name() {
        return "skip";
    }

    @Override
    public String usage() {
        return "/skip";
    }

    @Override
    public String about() {
        return "skip the rest of this lesson";
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        desk.note("skipped", "");
        return desk.nextLesson()
                .map(Reply::done)
                .orElseGet(() ->
                        Reply.done(Page.of(Span.plain("Skipped. That was the last lesson; /lessons shows them all."))));
    }
}
