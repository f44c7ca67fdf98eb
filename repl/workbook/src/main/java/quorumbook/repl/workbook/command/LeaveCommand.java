package quorumbook.repl.workbook.command;

import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.workbook.Workbook;

/** Stops sharing with the class. */
final class LeaveCommand implements CommandHandler<Workbook> {

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) throws InterruptedException {
        return JoinCommand.reply(workbook.classroom().leave());
    }
}
