package quorumbook.repl.workbook.command;

import java.util.List;
import java.util.stream.IntStream;
import quorumbook.labs.Attempt;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.kit.Message;
import quorumbook.labs.reset.TryData;
import quorumbook.labs.text.Texts;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.Interpreters;
import quorumbook.repl.attempt.command.CommandHandler;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.attempt.command.Words;
import quorumbook.repl.engine.snippet.LearnerJava;
import quorumbook.repl.page.Page;
import quorumbook.repl.workbook.Workbook;

/** Runs the lesson's lines to try on the saved program: all steps, or one. It gives no verdict. */
final class TryCommand implements CommandHandler<Workbook> {
    @Override
    public Reply run(Workbook workbook, Words words) throws Exception {
        AttemptSession session = workbook.session();
        session.exercise(); // says what to do where there is none
        int count = workbook.lesson()
                .reading()
                .linesToTry()
                .map(lines -> lines.inputs().size())
                .orElse(0);
        if (count == 0 || workbook.openProgram().isEmpty()) {
            return Reply.refused("This exercise has no lines to try a program. /check tests your solution.");
        }
        List<Integer> steps = IntStream.range(0, count)
                .filter(step -> words.isEmpty() || words.text().equals(Integer.toString(step + 1)))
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
        Attempt attempt = session.attempt();
        List<NodeId> faulty = TryRun.serversNotRunning(attempt);
        if (!faulty.isEmpty()) {
            return Reply.refused(Message.of(
                    "The lines to try need all servers, so bring back {0} first. /cluster shows their state.", faulty));
        }
        if (steps.contains(0)) {
            cleanUp(workbook, attempt);
        }
        return Reply.runAll(new TryRun(workbook, steps));
    }

    /** Muted, because the end of the last run's jobs and the events of its watches do not belong to this run. */
    private static void cleanUp(Workbook workbook, Attempt attempt) throws InterruptedException {
        Interpreters interpreters = workbook.session().interpreters();
        workbook.screen().mute(Texts.of("removing what the last run has left"));
        try {
            interpreters.tools().jobs().stopAll();
            interpreters.javaWithThreads().ifPresent(LearnerJava::stopThreads);
            workbook.openProgram().orElseThrow().resetFields();
            TryData.delete(attempt.bench()).ifPresent(reason -> {
                throw new ClusterException(Message.of(
                        "The data of the last run cannot be deleted ({0}). /reset gives you a clean cluster, and keeps your program.",
                        reason));
            });
        } finally {
            workbook.screen().unmute();
            workbook.screen().idle();
        }
    }
}
