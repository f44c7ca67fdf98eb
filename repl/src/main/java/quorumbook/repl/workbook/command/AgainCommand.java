package quorumbook.repl.workbook.command;

import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;
import quorumbook.repl.workbook.Desk.Values;

/** Begins the exercise again on a clean cluster. */
final class AgainCommand implements Command {
    private final String name;
    private final String about;
    private final Values values;

    AgainCommand(String name, String about, Values values) {
        this.name = name;
        this.about = about;
        this.values = values;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String usage() {
        return "/" + name;
    }

    @Override
    public String about() {
        return about;
    }

    @Override
    public Reply run(Desk desk, Words words) {
        Page page = desk.beginAgain(values);
        String what = values == Values.SAME
                ? "The exercise starts again on a clean cluster, with the same values."
                : "The exercise starts again on a clean cluster, with new values.";
        return Reply.done(values == Values.SAME ? Page.of(Span.good(what)) : page.then(Page.of(Span.good(what))));
    }
}
