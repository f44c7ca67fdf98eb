package quorumbook.repl.workbook.command;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import quorumbook.labs.cluster.ClusterSpec;
import quorumbook.repl.attempt.AttemptSession;
import quorumbook.repl.attempt.Interpreters;
import quorumbook.repl.attempt.command.JobStarted;
import quorumbook.repl.attempt.command.Reply;
import quorumbook.repl.engine.Connections;
import quorumbook.repl.engine.shell.JavaCheck;
import quorumbook.repl.input.JavaWords;
import quorumbook.repl.runtime.LearnerArchive;

/** Starts Java jobs, and in the playground records them with their code, so that {@code /save} can write them. */
final class PlaygroundJobs {
    private PlaygroundJobs() {}

    /** Runs a call in a job that has the prompt's definitions, and copies of the variables that the call uses. */
    static Reply startCall(AttemptSession session, String call) throws InterruptedException {
        session.awaitReady();
        Interpreters java = session.interpreters();
        List<String> inputs = new ArrayList<>(java.definitions());
        Stream.concat(java.definitionsUsedBy(call).stream(), Stream.of(call))
                .flatMap(code -> new JavaWords(code).names())
                .distinct()
                .forEach(name -> java.copyOf(name).ifPresent(inputs::add));
        inputs.add(call);
        requireCompiles(inputs, session.lab().cluster());
        session.recordInput(call + " &");
        return Reply.done(JobStarted.page(java.tools().startJob(call.replaceAll("\\s*\n\\s*", " "), inputs)));
    }

    /** Runs the inputs of a file in a job that has nothing else. */
    static Reply startInputs(AttemptSession session, String command, List<String> inputs) throws InterruptedException {
        session.awaitReady();
        if (session.isPlayground()) {
            requireCompiles(inputs, session.lab().cluster());
            session.recordInput(ExperimentFile.jobSection(command, inputs));
        }
        return Reply.done(
                JobStarted.page(session, session.interpreters().tools().startJob(command, inputs)));
    }

    /** A job that cannot run must not take a number, and must not be saved. */
    static void requireCompiles(List<String> inputs, ClusterSpec cluster) {
        try (JavaCheck java = new JavaCheck(LearnerArchive.settings().spec().joinedClassPath())) {
            inputs.forEach(input -> java.require(input, Connections.placeholdersFor(cluster)));
        }
    }
}
