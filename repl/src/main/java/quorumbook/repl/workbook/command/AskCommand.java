package quorumbook.repl.workbook.command;

import java.util.List;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Words;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.SafeText;
import quorumbook.repl.workbook.Workbook;

/** Raises or lowers the learner's hand on the teacher's page. */
final class AskCommand implements CommandHandler<Workbook> {
    private static final String SHARE = "--share";
    private static final String CANCEL = "--cancel";

    @Override
    public List<String> choices(Workbook workbook, Words before) {
        return before.isEmpty() ? List.of(SHARE, CANCEL) : List.of();
    }

    @Override
    public Reply run(Workbook workbook, Words words) throws InterruptedException {
        if (words.text().equals(CANCEL)) {
            return JoinCommand.reply(workbook.classroom().lowerHand());
        }
        boolean share = words.first().equals(SHARE);
        if (!share && words.first().startsWith("--")) {
            return Reply.refused(
                    Message.of("Type {0} to raise your hand, or /ask {1} to lower it.", Command.ASK.usage(), CANCEL));
        }
        List<String> lines = share
                ? workbook.lesson().session().typed().all().stream()
                        .flatMap(typed -> typed.text().lines())
                        .toList()
                : List.of();
        String question = SafeText.message(share ? words.rest() : words.text());
        return JoinCommand.reply(workbook.classroom().raiseHand(new HelpRequest(question, lines)));
    }
}
