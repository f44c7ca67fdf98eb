package quorumbook.repl.workbook.command;

import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.workbook.Workbook;

/** Handles {@code /leave}: leaves the class, so that progress is no longer shared with the teacher. */
final class LeaveCommand implements CommandHandler<Workbook> {

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) throws InterruptedException {
        return JoinCommand.reply(workbook.classroom().leave());
    }
}
