package quorumbook.repl.workbook.command;

import java.util.Iterator;
import java.util.Optional;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Words;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Tone;
import quorumbook.repl.workbook.Workbook;

/** Runs the inputs of the attempt that was left unfinished. */
final class RestoreCommand implements CommandHandler<Workbook> {
    @Override
    public Reply run(Workbook workbook, Words words) throws InterruptedException {
        Optional<String> earlier = workbook.lesson().earlierInputs();
        if (earlier.isEmpty()) {
            return Reply.refused("This lesson has no earlier attempt to restore. /history shows the current one.");
        }
        AttemptSession session = workbook.session();
        session.awaitReady();
        Iterator<String> inputs = new InputReader(session.interpreters()::isUnfinished)
                .split(earlier.get())
                .iterator();
        // One script for each input: a consumer that was stopped with Ctrl-C needs it again, and the rest must follow.
        return Reply.runAll(() -> {
            Optional<String> next = inputs.hasNext() ? Optional.of(inputs.next()) : Optional.empty();
            next.ifPresent(input -> session.screen()
                    .show(Page.writing().verbatim(Tone.CODE, "> " + input).done()));
            return next;
        });
    }
}
