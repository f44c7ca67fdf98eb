package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import quorumbook.labs.Attempt;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.kit.Message;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.command.CommandArguments;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.page.Page;
import quorumbook.repl.workbook.Workbook;

/** Runs all steps, or one step, of the lesson's section "Try your program" with the saved program. Nothing is judged. */
final class TryCommand implements CommandHandler<Workbook> {
    private Optional<Start> lastStart = Optional.empty();

    private record Start(Attempt attempt, int typedLines) {}

    @Override
    public Reply run(Workbook workbook, CommandArguments arguments) throws Exception {
        AttemptSession session = workbook.session();
        session.exercise(); // Throws with advice for the learner if the lesson has no exercise.
        int count = workbook.lesson()
                .reading()
                .linesToTry()
                .map(lines -> lines.inputs().size())
                .orElse(0);
        if (count == 0 || workbook.openProgram().isEmpty()) {
            return Reply.refused("This exercise has no lines to try a program. /check tests your solution.");
        }
        List<Integer> steps = IntStream.range(0, count)
                .filter(step -> arguments.isEmpty() || arguments.text().equals(Integer.toString(step + 1)))
                .boxed()
                .toList();
        if (steps.isEmpty()) {
            return Reply.refused(
                    Message.of("Type /try to run all steps, or add the number of a step, from 1 to {0}.", count));
        }
        Page errors = SavedProgram.withUsedVariables(workbook).errorsBeforeRun();
        if (!errors.isEmpty()) {
            return Reply.failed(errors);
        }
        Start start = new Start(session.attempt(), session.typedLines().all().size());
        List<NodeId> faulty = TryRun.serversNotRunning(start.attempt());
        // Servers may be down because the last /try was interrupted. If nothing was typed since, do not refuse.
        if (!faulty.isEmpty() && !lastStart.equals(Optional.of(start))) {
            return Reply.refused(Message.of(
                    "The lines to try need all servers, so bring back {0} first. /cluster shows their state.", faulty));
        }
        lastStart = Optional.of(start);
        return Reply.runAll(new TryRun(workbook, steps));
    }
}
