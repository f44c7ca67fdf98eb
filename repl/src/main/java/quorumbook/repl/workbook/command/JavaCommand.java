package quorumbook.repl.workbook.command;

import java.util.List;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;

/** Starts the learner's JVM anew. */
final class JavaCommand implements Command {
    @Override
    public String name() {
        return "java";
    }

    @Override
    public String usage() {
        return "/java restart";
    }

    @Override
    public String about() {
        return "restart your JVM, keeping your definitions";
    }

    @Override
    public List<String> choices(Desk desk, Words before) {
        return List.of("restart");
    }

    @Override
    public boolean isPartOfSubmission() {
        return true;
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        if (!words.first().equals("restart")) {
            return Reply.refused("Type /java restart to restart the JVM that runs your Java.");
        }
        desk.languages().restartJava();
        return Reply.done(Page.of(
                Span.plain("Your JVM restarts. Classes, methods and imports are kept; variables lose their values.")));
    }
}
