package quorumbook.repl.workbook.command;

import java.util.List;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.page.Tone;
import quorumbook.repl.workbook.Workbook;

/** Shows the Java snippets of this attempt. */
final class ListCommand implements CommandHandler<Workbook> {

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) throws Exception {
        workbook.definitions(); // Called for its side effect: restores saved definitions.
        List<String> snippets = workbook.session().interpreters().snippets();
        if (snippets.isEmpty()) {
            return Reply.done(Page.of(Span.faint("No Java typed in this attempt yet.")));
        }
        return Reply.done(
                Page.builder().verbatim(Tone.CODE, String.join("\n", snippets)).build());
    }
}
