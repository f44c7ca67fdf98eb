package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import quorumbook.labs.cluster.Cluster;
import quorumbook.repl.workbook.Desk.Values;

/** Every workbook command, in the order in which {@code /help} shows them. */
public final class Commands {
    private static final List<Command> ALL = List.of(
            new LessonsCommand(),
            new NextCommand(),
            new BackCommand(),
            new GotoCommand(),
            new PredictCommand(),
            new CheckCommand(),
            new HintCommand(),
            new AnswerCommand(),
            new SkipCommand(),
            new AgainCommand("reset", "restart the exercise on a clean cluster", Values.SAME),
            new AgainCommand("retry", "restart the exercise with new names and values", Values.NEW),
            new PlayCommand(),
            new ClusterCommand(),
            new TimelineCommand(),
            new WebCommand(),
            new AwaitCommand(),
            NodeCommand.starting("start", "start servers", Cluster::start),
            NodeCommand.together("stop", "shut servers down cleanly (SIGTERM)", Cluster::stop),
            NodeCommand.inTurn("kill", "kill servers, as in a crash (SIGKILL)", Cluster::kill),
            NodeCommand.starting("restart", "stop and start servers", Cluster::restart),
            NodeCommand.inTurn("pause", "freeze servers, with their connections open", Cluster::pause),
            NodeCommand.inTurn("resume", "let paused servers continue", Cluster::resume),
            NodeCommand.inTurn("isolate", "cut servers off from the other servers", Cluster::isolate),
            NodeCommand.inTurn("rejoin", "reconnect isolated servers", Cluster::rejoin),
            NodeCommand.inTurn("wipe", "empty the data folder of stopped servers", Cluster::wipe),
            new LogsCommand(),
            new ProgressCommand(),
            new VarsCommand(),
            new ListCommand(),
            new EditCommand(),
            new OpenCommand(),
            new WatchCommand(),
            new SaveCommand(),
            new SubmitCommand(),
            new JoinCommand(),
            new AskCommand(),
            new LeaveCommand(),
            new HistoryCommand(),
            new JavaCommand(),
            new HelpCommand(),
            new ExitCommand());

    /** These came when abbreviations were in use already: {@code /j} stays {@code /java}, although {@code /join} exists. */
    private static final Set<String> ADDED_LATER = Set.of("ask", "join", "leave", "web");

    private Commands() {}

    public static List<Command> all() {
        return ALL;
    }

    /** The command of that name, or the only one whose name begins so. Older commands keep their abbreviations. */
    public static Optional<Command> find(String typed) {
        List<Command> possible = beginningWith(typed);
        return only(possible, command -> command.name().equals(typed))
                .or(() -> only(possible, command -> !ADDED_LATER.contains(command.name())))
                .or(() -> only(possible, command -> true));
    }

    private static Optional<Command> only(List<Command> commands, Predicate<Command> condition) {
        List<Command> matching = commands.stream().filter(condition).toList();
        return matching.size() == 1 ? Optional.of(matching.get(0)) : Optional.empty();
    }

    static List<Command> beginningWith(String typed) {
        return ALL.stream().filter(command -> command.name().startsWith(typed)).toList();
    }
}
