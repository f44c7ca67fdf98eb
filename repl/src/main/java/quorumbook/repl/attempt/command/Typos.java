package quorumbook.repl.attempt.command;

import java.util.List;
import java.util.stream.Stream;
import quorumbook.labs.kit.Message;
import quorumbook.lessons.Nearest;

/** The message for a command that is unknown or ambiguous. */
final class Typos {
    private Typos() {}

    /** @param typed the name without the slash */
    static String unknown(String shown, String typed) {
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
