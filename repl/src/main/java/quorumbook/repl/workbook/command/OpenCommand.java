package quorumbook.repl.workbook.command;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.text.NotTextException;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Words;
import quorumbook.repl.input.SolutionFiles;
import quorumbook.repl.workbook.Workbook;

/** Runs a file as if it were typed. */
final class OpenCommand implements CommandHandler<Workbook> {

    @Override
    public Reply run(Workbook workbook, Words words) throws Exception {
        if (words.isEmpty()) {
            return Reply.refused("Which file? /open my-answer.jsh");
        }
        Path file = words.path();
        try {
            String text = SolutionFiles.read(file);
            workbook.session().interpreters().files().add(file, text);
            return Reply.run(text);
        } catch (NoSuchFileException e) {
            return Reply.refused(Message.of("There is no file {0}.", file));
        } catch (IOException e) {
            return Reply.refused(unreadable(file, e));
        }
    }

    static String unreadable(Path file, IOException cause) {
        String reason = cause instanceof NotTextException notText
                ? notText.problem(Message.of("it"), Message::of)
                : String.valueOf(cause.getMessage());
        return Message.of("Cannot read {0} ({1}).", file, reason);
    }
}
