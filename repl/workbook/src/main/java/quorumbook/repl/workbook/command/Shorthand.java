package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.NodeSpec;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.PredictCommand;

/**
 * Expands an abbreviated line such as {@code /start 4, 5} before it is run and saved. The handlers must not accept these forms themselves:
 * a stored hand-in may have such a line that failed at the prompt, and it must fail in the grader too.
 */
final class Shorthand {
    private Shorthand() {}

    static String expand(Command command, CommandArguments line, AttemptSession session) {
        CommandArguments arguments = new CommandArguments(line.rest());
        if (arguments.isEmpty() || !session.hasLab()) {
            return line.text();
        }
        if (command.controlsServers()) {
            List<String> words = new ArrayList<>(List.of(line.first()));
            for (String word : new CommandArguments(arguments.text().replaceAll("[,，、]", " ")).all()) {
                boolean mayBeServer = !List.of("job", "for").contains(words.get(words.size() - 1));
                words.add(server(session, word).filter(any -> mayBeServer).orElse(word));
            }
            return String.join(" ", words);
        }
        // Do not expand /logs in a programming exercise, where /logs 1 may mean the program's first instance.
        if (command == Command.CONFIG
                || (command == Command.LOGS && session.lab().programs() == 0)) {
            return String.join(
                    " ", line.first(), server(session, arguments.first()).orElse(arguments.first()), arguments.rest());
        }
        if (command == Command.PREDICT && !arguments.rest().isEmpty()) {
            return String.join(
                    " ",
                    line.first(),
                    arguments.first(),
                    PredictCommand.inFullEnglish(session, arguments.first(), arguments.rest()));
        }
        return line.text();
    }

    /** The name of the only server with that name or number. */
    static Optional<String> server(AttemptSession session, String word) {
        List<NodeSpec> nodes = session.hasLab() ? session.lab().cluster().nodes() : List.of();
        List<NodeId> matchingNodes = nodes.stream()
                .map(NodeSpec::id)
                .filter(id -> word.equals(id.toString()) || word.equals(Integer.toString(id.number())))
                .toList();
        return matchingNodes.size() == 1 ? Optional.of(matchingNodes.get(0).toString()) : Optional.empty();
    }
}
