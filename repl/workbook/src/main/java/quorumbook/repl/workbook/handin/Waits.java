package quorumbook.repl.workbook.handin;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import quorumbook.repl.attempt.Fact;
import quorumbook.repl.attempt.RecordedInput;
import quorumbook.repl.attempt.command.Command;
import quorumbook.repl.input.Language;

/**
 * Inserts {@code /await} commands into an attempt's lines. At the prompt, a learner waits for servers to settle and for znodes to expire
 * before they continue. A submission runs without pauses, so it must wait explicitly.
 */
final class Waits {
    private static final String WAIT = "/" + Command.AWAIT.word();

    static final String AWAIT_DELETED_PREFIX = WAIT + " deleted ";

    private Waits() {}

    /** The effect of a line on the servers. */
    private enum Kind {
        CONTROLS_SERVERS,
        WAITS,
        NO_EFFECT,
        MAY_WRITE
    }

    private static Kind kind(RecordedInput line) {
        if (Language.of(line.text()) != Language.COMMAND) {
            return Kind.MAY_WRITE;
        }
        // A stored attempt may have been edited, so its command may be unknown.
        Optional<Command> command = Command.ofInput(line.text());
        if (command.filter(Command::controlsServers).isPresent()) {
            return Kind.CONTROLS_SERVERS;
        }
        return command.equals(Optional.of(Command.AWAIT)) && !line.text().startsWith(AWAIT_DELETED_PREFIX)
                ? Kind.WAITS
                : Kind.NO_EFFECT;
    }

    /** The lines, with an {@code /await} wherever the learner waited, and with commands for the servers that a check restored. */
    static List<RecordedInput> insertInto(List<RecordedInput> typed) {
        List<RecordedInput> lines = new ArrayList<>();
        for (RecordedInput line : typed) {
            line.facts(Fact.AfterRepair.class).map(Waits::restoreCommand).forEach(lines::add);
            if (line.has(Fact.AfterRepair.class)) {
                lines.add(new RecordedInput(WAIT));
            }
            line.facts(Fact.AfterExpiry.class)
                    .map(expiry -> AWAIT_DELETED_PREFIX + expiry.path())
                    .filter(wait -> !wait.equals(line.text()) && !endsWith(lines, wait))
                    .forEachOrdered(wait -> lines.add(new RecordedInput(wait)));
            lines.add(line);
        }
        return withSettleWaits(lines);
    }

    /** Whether the last line is already this wait command, as it is in an attempt that was restored from a file. */
    private static boolean endsWith(List<RecordedInput> lines, String wait) {
        return !lines.isEmpty() && lines.get(lines.size() - 1).text().equals(wait);
    }

    private static RecordedInput restoreCommand(Fact.AfterRepair repair) {
        Command command = switch (repair.from()) {
            case PAUSED -> Command.RESUME;
            case ISOLATED -> Command.REJOIN;
            default -> Command.START;
        };
        return new RecordedInput("/" + command.word() + " " + repair.server());
    }

    /** Adds a wait wherever the learner continued after the servers had settled, and at the end. */
    private static List<RecordedInput> withSettleWaits(List<RecordedInput> typed) {
        if (typed.stream().noneMatch(each -> kind(each) == Kind.CONTROLS_SERVERS)) {
            return typed;
        }
        List<RecordedInput> inputs = new ArrayList<>();
        boolean mayBeUnsettled = false;
        for (RecordedInput each : typed) {
            if (mayBeUnsettled && each.has(Fact.AfterSettling.class)) {
                inputs.add(new RecordedInput(WAIT));
                mayBeUnsettled = false;
            }
            inputs.add(each);
            mayBeUnsettled = switch (kind(each)) {
                case CONTROLS_SERVERS, MAY_WRITE -> true;
                case WAITS -> false;
                case NO_EFFECT -> mayBeUnsettled;
            };
        }
        if (mayBeUnsettled) {
            inputs.add(new RecordedInput(WAIT));
        }
        return inputs;
    }
}
