package quorumbook.repl.workbook.command;

import java.io.File;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.text.NotTextException;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Words;
import quorumbook.repl.input.InputReader;
import quorumbook.repl.input.MainMethod;
import quorumbook.repl.input.ShellWords;
import quorumbook.repl.input.SolutionFiles;
import quorumbook.repl.workbook.Workbook;

/** Runs a file as if it were typed. The words after a Java file are the arguments of its {@code main}. */
final class OpenCommand implements CommandHandler<Workbook> {
    private static final Pattern WITH_ARGUMENTS = Pattern.compile("(.+?\\.(?:java|jsh)\"?)\\s+(.+)");

    @Override
    public Reply run(Workbook workbook, Words words) throws Exception {
        if (words.isEmpty()) {
            return Reply.refused("Which file? /open my-answer.jsh");
        }
        Matcher split = WITH_ARGUMENTS.matcher(words.text());
        boolean hasArguments = split.matches() && !new File(words.text()).exists();
        Path file = (hasArguments ? new Words(split.group(1)) : words).path();
        try {
            String text = SolutionFiles.read(file);
            workbook.session().interpreters().files().add(file, text);
            ResourceFolder.advice(file, text).ifPresent(workbook.screen()::show);
            if (!hasArguments) {
                return Reply.run(text);
            }
            List<String> inputs = new InputReader(workbook.session().interpreters()::isUnfinished).split(text);
            return MainMethod.withCall(inputs, ShellWords.of(split.group(2)))
                    .map(all -> Reply.run(InputReader.write(all)))
                    .orElseGet(() -> Reply.refused(Message.of(
                            "Only a class with a main method takes arguments. Type /open {0} to run this file.",
                            file)));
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
