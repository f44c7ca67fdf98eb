package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.nio.file.Path;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;
import quorumbook.repl.workbook.Desk;

/** Writes the attempt as a submission. */
final class SaveCommand implements Command {
    @Override
    public String name() {
        return "save";
    }

    @Override
    public String usage() {
        return "/save FILE";
    }

    @Override
    public String about() {
        return "save this attempt as a file to hand in";
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        if (words.isEmpty()) {
            return Reply.refused("Name a file, as in /save my-answer.jsh");
        }
        Path file = words.path();
        try {
            Submission.write(file, Submission.text(desk));
        } catch (IOException e) {
            return Reply.refused("Cannot write " + file + " (" + Submission.why(e) + "). Name another file.");
        }
        return Reply.done(Page.of(
                Span.good("Saved "),
                Span.code(file.toString()),
                Span.plain(". Check it with "),
                Span.code(Submission.check(desk.lesson().id(), file)),
                Span.plain(".")));
    }
}
