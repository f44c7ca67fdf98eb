package quorumbook.repl.workbook.command;

import quorumbook.repl.classroom.protocol.Invitation;
import quorumbook.repl.classroom.protocol.SafeText;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;

/** Joins a teacher's class, after saying what that shares. */
final class JoinCommand implements Command {
    private static final String SHARED = """
            In a class, your teacher sees:

            - your name, your open lesson, and when you are connected;
            - for each exercise, also from earlier: whether you started and passed it, \
            and how many checks and hints you used;
            - which checks failed, and the name of the mistake if it is a known one;
            - your predictions, unless they are free text.

            What you type stays on this computer, unless you send it with `/ask`, `/ask --share` or `/submit --class`. \
            `/leave` stops all sharing.
            """;

    @Override
    public String name() {
        return "join";
    }

    @Override
    public String usage() {
        return "/join INVITATION NAME";
    }

    @Override
    public String about() {
        return "join your teacher's class";
    }

    @Override
    public String more() {
        return SHARED
                + "\nYou stay in the class when you restart Quorumbook. `/join` alone shows the class that you are in.";
    }

    @Override
    public boolean expandsVariables() {
        return false;
    }

    @Override
    public Reply run(Desk desk, Words words) throws InterruptedException {
        if (words.isEmpty()) {
            return Reply.done(Page.markdown(SHARED)
                    .then(Page.of(Span.plain(desk.classroom().status()))));
        }
        Invitation invitation = Invitation.parse(words.first());
        if (words.rest().isEmpty()) {
            return Reply.refused("Add your name after the invitation, as your teacher knows it: " + usage());
        }
        String name = SafeText.name(words.rest().replaceAll("^[\"“](.*)[\"”]$", "$1"));
        if (name.equals("NAME") || name.equals("YOUR NAME")) {
            return Reply.refused("Type your own name in place of " + name + ".");
        }
        desk.screen().show(Page.markdown(SHARED));
        return Reply.of(desk.classroom().join(invitation, name));
    }
}
