package quorumbook.repl.workbook.handin;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.repl.attempt.Typed;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.input.Language;

/**
 * Who stops and starts servers at the prompt sees what becomes of it before they go on. A submission is read faster than
 * anybody types: it has to say that it waits.
 */
final class Waits {
    private static final String WAIT = "/" + Command.AWAIT.word();

    private Waits() {}

    /** What a line means for the servers. */
    private enum Kind {
        ACTS,
        WAITS,
        ONLY_SAYS,
        MAY_WRITE
    }

    private static Kind kind(Typed line) {
        if (Language.of(line.text()) != Language.COMMAND) {
            return Kind.MAY_WRITE;
        }
        // A stored attempt may have been edited, so its command may be unknown.
        Optional<Command> command = Command.in(line.text());
        if (command.filter(Command::controlsServers).isPresent()) {
            return Kind.ACTS;
        }
        return command.equals(Optional.of(Command.AWAIT)) ? Kind.WAITS : Kind.ONLY_SAYS;
    }

    /** What was typed, with a wait wherever the learner went on after the servers had settled, and at the end. */
    static List<String> between(List<Typed> typed) {
        if (typed.stream().noneMatch(each -> kind(each) == Kind.ACTS)) {
            return typed.stream().map(Typed::text).toList();
        }
        List<String> inputs = new ArrayList<>();
        boolean moved = false;
        for (Typed each : typed) {
            if (moved && each.afterRest()) {
                inputs.add(WAIT);
                moved = false;
            }
            inputs.add(each.text());
            moved = switch (kind(each)) {
                case ACTS, MAY_WRITE -> true;
                case WAITS -> false;
                case ONLY_SAYS -> moved;
            };
        }
        if (moved) {
            inputs.add(WAIT);
        }
        return inputs;
    }
}
