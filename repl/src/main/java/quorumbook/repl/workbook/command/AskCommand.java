package quorumbook.repl.workbook.command;

import java.util.List;
import quorumbook.repl.classroom.protocol.HelpRequest;
import quorumbook.repl.classroom.protocol.Limits;
import quorumbook.repl.classroom.protocol.SafeText;
import quorumbook.repl.workbook.Desk;

/** Raises or lowers the learner's hand on the teacher's page. */
final class AskCommand implements Command {
    private static final String SHARE = "--share";
    private static final String CANCEL = "--cancel";

    @Override
    public String name() {
        return "ask";
    }

    @Override
    public String usage() {
        return "/ask [--share] [QUESTION]";
    }

    @Override
    public String about() {
        return "raise your hand in the class";
    }

    @Override
    public String more() {
        return "With `--share`, your teacher can also read the last " + Limits.SHARED_LINES
                + " lines of your attempt at"
                + " the open lesson, without their output. `/ask --cancel` lowers your hand and takes them back.";
    }

    @Override
    public List<String> choices(Desk desk, Words before) {
        return before.isEmpty() ? List.of(SHARE, CANCEL) : List.of();
    }

    @Override
    public boolean expandsVariables() {
        return false;
    }

    @Override
    public Reply run(Desk desk, Words words) throws InterruptedException {
        if (words.text().equals(CANCEL)) {
            return Reply.of(desk.classroom().lowerHand());
        }
        boolean share = words.first().equals(SHARE);
        if (!share && words.first().startsWith("--")) {
            return Reply.refused("Type " + usage() + " to raise your hand, or /ask " + CANCEL + " to lower it.");
        }
        List<String> lines = share
                ? desk.typed().all().stream()
                        .flatMap(typed -> typed.text().lines())
                        .toList()
                : List.of();
        String question = SafeText.message(share ? words.rest() : words.text());
        return Reply.of(desk.classroom().raiseHand(new HelpRequest(question, lines)));
    }
}
