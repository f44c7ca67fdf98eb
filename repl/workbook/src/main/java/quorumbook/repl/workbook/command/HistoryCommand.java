package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.List;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** Shows what was typed in this attempt. */
final class HistoryCommand implements CommandHandler<AttemptSession> {

    @Override
    public Reply run(AttemptSession session, CommandArguments arguments) throws Exception {
        List<String> typed = session.typedLines().history();
        if (typed.isEmpty()) {
            return Reply.done(Page.of(Span.faint("Nothing typed in this attempt yet.")));
        }
        List<List<Span>> rows = new ArrayList<>();
        for (int line = 1; line <= typed.size(); line++) {
            if (arguments.isEmpty() || arguments.first().equals(Integer.toString(line))) {
                rows.add(List.of(Span.faint(Integer.toString(line)), Span.code(typed.get(line - 1))));
            }
        }
        return rows.isEmpty()
                ? Reply.refused(Message.of("There is no line {0}; the last is {1}.", arguments.first(), typed.size()))
                : Reply.done(Page.builder().table(List.of(), rows).build());
    }
}
