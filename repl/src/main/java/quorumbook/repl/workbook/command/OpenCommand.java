package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import quorumbook.repl.file.SavedText;
import quorumbook.repl.workbook.Desk;

/** Runs a file as if it were typed. */
final class OpenCommand implements Command {
    @Override
    public String name() {
        return "open";
    }

    @Override
    public String usage() {
        return "/open FILE";
    }

    @Override
    public String about() {
        return "run a file as if you typed it";
    }

    @Override
    public Reply run(Desk desk, Words words) throws Exception {
        if (words.isEmpty()) {
            return Reply.refused("Which file? /open my-answer.jsh");
        }
        Path file = words.path();
        try {
            return Reply.run(SavedText.read(file));
        } catch (NoSuchFileException e) {
            return Reply.refused("There is no file " + file + ".");
        } catch (IOException e) {
            return Reply.refused("Cannot read " + file + " (" + e.getMessage() + ").");
        }
    }
}
