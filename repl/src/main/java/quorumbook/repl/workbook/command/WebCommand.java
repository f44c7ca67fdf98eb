package quorumbook.repl.workbook.command;

import java.util.List;
import quorumbook.repl.workbook.Desk;

/** Describes {@code /web}. At the prompt {@link WebControl} runs it, because the page outlives a desk. */
final class WebCommand implements Command {
    static final String NO_OPEN = "--no-open";
    static final String STOP = "stop";

    @Override
    public String name() {
        return "web";
    }

    @Override
    public String usage() {
        return "/web [--no-open | stop]";
    }

    @Override
    public String about() {
        return "watch your cluster live in the browser";
    }

    @Override
    public String more() {
        return "The page shows servers, votes, znodes and replicas, and lets you step back through the attempt. Click a "
                + "server there to kill, pause or isolate it: the command runs at this prompt, as if you had typed it. "
                + "`/web --no-open` only prints the address, and `/web stop` ends the page.";
    }

    @Override
    public List<String> choices(Desk desk, Words before) {
        return before.isEmpty() ? List.of(NO_OPEN, STOP) : List.of();
    }

    @Override
    public Reply run(Desk desk, Words words) {
        return Reply.refused("/web works only at the prompt.");
    }
}
