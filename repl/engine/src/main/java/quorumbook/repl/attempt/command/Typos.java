package quorumbook.repl.attempt.command;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.Nearest;

/** The message for a command that is unknown or ambiguous. */
final class Typos {
    private static final String LIST = "Type /list to see your imports, methods and classes.";
    private static final String CLASS_PATH =
            "The class path is set at the start: use the option --class-path to add jars.";

    /** Advice for the commands that only jshell has. */
    private static final Map<String, String> JSHELL_ADVICE = Map.of(
            "imports",
            LIST,
            "methods",
            LIST,
            "types",
            LIST,
            "env",
            CLASS_PATH,
            "classpath",
            CLASS_PATH,
            "reload",
            "Type /java restart for a new JVM with your definitions.",
            "set",
            "This prompt has none of jshell's settings. /help lists its commands.",
            "!",
            "Press the Up key to repeat an input.");

    private Typos() {}

    /**
     * @param shown the command as it appears in the message
     * @param typed the name without the slash
     */
    static String unknown(String shown, String typed) {
        if (JSHELL_ADVICE.containsKey(typed)) {
            return JSHELL_ADVICE.get(typed);
        }
        if (List.of("ls", "cd", "rm", "cat", "mkdir", "get", "create", "delete").contains(typed)) {
            return Message.of("There is no command '{0}'. ZooKeeper's commands begin with zk, as in zk ls /", shown);
        }
        List<String> possible =
                Command.beginningWith(typed).stream().map(Command::word).toList();
        if (possible.size() > 1) {
            return Message.of("'{0}' may be {1}.", shown, withSlashes(possible));
        }
        List<String> near =
                Nearest.of(typed, Stream.of(Command.values()).map(Command::word).toList());
        return near.isEmpty()
                ? Message.of("There is no command '{0}'. /help lists them.", shown)
                : Message.of("There is no command '{0}'. Did you mean {1}?", shown, withSlashes(near));
    }

    private static List<String> withSlashes(List<String> names) {
        return names.stream().map(name -> "/" + name).toList();
    }
}
