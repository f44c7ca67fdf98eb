package quorumbook.repl.workbook.command;

import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.HelpCommand;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.classroom.learner.Outcome;
import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.protocol.SafeText;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Workbook;

/** Shows what joining a class shares with the teacher, and then joins. */
final class JoinCommand implements CommandHandler<Workbook> {

    @Override
    public Reply run(Workbook workbook, CommandArguments typed) throws InterruptedException {
        // Learners may paste the teacher's whole example line, so remove a second "/join" and the NAME placeholder.
        CommandArguments arguments = new CommandArguments(
                typed.text().replaceFirst("^\\s*/join\\s+", "").replaceFirst("\\s(?:YOUR )?NAME(?=\\s+\\S)", ""));
        if (arguments.isEmpty()) {
            return Reply.done(
                    whatIsShared().then(Page.of(Span.plain(workbook.classroom().status()))));
        }
        Invitation invitation = Invitation.parse(arguments.first());
        if (arguments.rest().isEmpty()) {
            return Reply.refused(Message.of(
                    "Add your name after the invitation, as your teacher knows it: {0}", Command.JOIN.usage()));
        }
        String name = SafeText.name(arguments.rest().replaceAll("^[\"“](.*)[\"”]$", "$1"));
        if (name.equals("NAME") || name.equals("YOUR NAME")) {
            return Reply.refused(Message.of("Type your own name in place of {0}.", name));
        }
        workbook.screen().show(whatIsShared());
        return reply(workbook.classroom().join(invitation, name));
    }

    private static Page whatIsShared() {
        return HelpCommand.text(Command.JOIN.word());
    }

    static Reply reply(Outcome outcome) {
        return outcome.succeeded() ? Reply.done(outcome.page()) : Reply.failed(outcome.page());
    }
}
