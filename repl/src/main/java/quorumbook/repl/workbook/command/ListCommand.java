package quorumbook.repl.workbook.command;

import java.util.List;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;
import quorumbook.repl.workbook.Desk;

/** Shows the Java snippets of this attempt. */
final class ListCommand implements Command {
    @Override
    public String name() {
        return "list";
    }

    @Override
    public String usage() {
        return "/list";
    }

    @Override
    public String about() {
        return "show the Java that you have defined";
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        desk.definitions(); // restores those of an earlier start
        List<String> snippets = desk.languages().snippets();
        if (snippets.isEmpty()) {
            return Reply.done(Page.of(Span.faint("No Java typed in this attempt yet.")));
        }
        return Reply.done(
                Page.writing().verbatim(Tone.CODE, String.join("\n", snippets)).done());
    }
}
