package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.i18n.Translator;
import quorumbook.repl.page.Page;
import quorumbook.repl.page.Span;

/** Decides whether {@code /kill 1} or {@code /stop 1} means a background job or a server. In a script it always means the server. */
final class JobOrServer {
    private JobOrServer() {}

    /** The lines to run; empty if the learner was asked and chose neither. {@code forServers} is the line to run if servers are meant. */
    static Optional<String> choose(
            Command command, CommandArguments arguments, String forServers, AttemptSession session) {
        boolean mayEndJob = (command == Command.KILL || command == Command.STOP)
                && session.screen().isAttended();
        List<String> numbers = new CommandArguments(arguments.text().replaceAll("[%,，、]", " ")).all();
        if (!mayEndJob || numbers.stream().noneMatch(number -> isJob(number, session))) {
            return Optional.of(forServers);
        }
        String forJobs = numbers.stream().map(number -> "/jobs stop " + number).collect(Collectors.joining("\n"));
        boolean mayBeServers = !arguments.text().contains("%")
                && numbers.stream()
                        .allMatch(number -> Shorthand.server(session, number).isPresent());
        if (!mayBeServers) {
            return Optional.of(numbers.stream().allMatch(number -> isJob(number, session)) ? forJobs : forServers);
        }
        session.screen()
                .show(Page.of(Span.warning(Message.of(
                        "That can mean a job or a server. Yes runs {0}, and no runs {1}.",
                        forJobs.replace("\n", ", "), forServers))));
        String answer = session.screen()
                .askYesOrNo(Translator.current().text("Do you mean the job? [y/n] "))
                .orElse("")
                .strip();
        if (answer.matches("(?i)y|yes")) {
            return Optional.of(forJobs);
        }
        return Optional.of(forServers).filter(any -> answer.matches("(?i)no?"));
    }

    private static boolean isJob(String word, AttemptSession session) {
        return word.matches("\\d{1,9}")
                && session.interpreters().tools().jobs().runningCommands().containsKey(Integer.parseInt(word));
    }
}
