package quorumbook.repl.workbook.command;

import quorumbook.repl.workbook.Desk;

/** Stops sharing with the class. */
final class LeaveCommand implements Command {
    @Override
    public String name() {
        return "leave";
    }

    @Override
    public String usage() {
        return "/leave";
    }

    @Override
    public String about() {
        return "leave the class, and stop sharing";
    }

    @Override
    public String more() {
        return "Your teacher keeps what was sent. `/join` with the same invitation and name returns you to your place.";
    }

    @Override
    public Reply run(Desk desk, Words words) throws InterruptedException {
        return Reply.of(desk.classroom().leave());
    }
}
