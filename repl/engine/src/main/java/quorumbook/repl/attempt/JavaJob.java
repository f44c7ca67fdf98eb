package quorumbook.repl.attempt;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.Connections;
import quorumbook.repl.engine.Output;
import quorumbook.repl.engine.jvm.ChildJvm;
import quorumbook.repl.engine.program.ProgramDraft;
import quorumbook.repl.engine.result.Evaluation;
import quorumbook.repl.engine.result.Result;
import quorumbook.repl.engine.snippet.LearnerJava;
import quorumbook.repl.engine.snippet.LearnerSettings;
import quorumbook.repl.engine.tools.JobProcess;

/** A background job, started with {@code &}, that runs a Java file or a call. Like a Java program, it ends with its last thread. */
final class JavaJob implements JobProcess {
    private static final long POLL_MILLIS = 250;

    private final LearnerJava java;
    private final List<String> inputs;
    private final Output output;
    private final Optional<ProgramDraft> program;
    private final Optional<ProgramCall> call;
    private final boolean hasZooKeeper;
    private final CountDownLatch stopRequested = new CountDownLatch(1);
    private volatile boolean hasReturned;

    /**
     * @param program present in a programming exercise, where the learner's file is compiled as the body of a class
     * @param call runs after the inputs
     */
    JavaJob(
            List<String> inputs,
            Optional<ProgramDraft> program,
            Optional<ProgramCall> call,
            Connections cluster,
            LearnerSettings settings,
            Output output) {
        this.call = call;
        this.hasZooKeeper = cluster.hasZooKeeper();
        this.inputs = inputs;
        this.output = output;
        this.program = program;
        this.java = LearnerJava.open(settings, output);
        java.connect(cluster);
        java.stopEndsProgram(true);
    }

    @Override
    public void run() throws InterruptedException {
        program.ifPresent(java::declareProgram);
        boolean isLoaded = inputs.stream().allMatch(input -> evaluate(input, false));
        hasReturned = isLoaded && call.isPresent() && evaluate(call.get().java(), true);
        // A method may return, and leave the work to its watchers and ephemeral znodes.
        boolean keepsSession = hasReturned && hasZooKeeper;
        if (keepsSession) {
            output.event(Texts.of("The call has returned. Its session and watchers stay until you stop the job."));
        }
        while (keepsSession || java.hasThreads()) {
            if (stopRequested.await(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                java.stopThreads();
                return;
            }
        }
    }

    /** Evaluates one input. A stop or {@code System.exit} is a normal end of a job, and is not shown as a failure. */
    private boolean evaluate(String input, boolean showsValue) {
        if (stopRequested.getCount() == 0) {
            return false;
        }
        Evaluation evaluation = java.evaluate(input);
        evaluation.results().stream()
                .filter(each -> !each.succeeded() || each instanceof Result.Note)
                .filter(each -> !(each instanceof Result.Ended ended
                        && List.of(Result.Cause.INTERRUPTED, Result.Cause.EXIT).contains(ended.cause())))
                .flatMap(each -> each.outputLines().stream())
                .forEach(line -> output.failure(Texts.of("{0}\n", line)));
        // Send the value as an event, so that it is shown even if the job has reached its output limit.
        evaluation.results().stream()
                .filter(each -> showsValue && each instanceof Result.Value)
                .flatMap(each -> each.outputLines().stream())
                .forEach(line -> output.event(line.replaceFirst("^\\$\\d+ ", "")));
        return evaluation.succeeded();
    }

    @Override
    public boolean hasReturned() {
        return hasReturned;
    }

    @Override
    public Optional<ChildJvm> jvm() {
        return java.jvm();
    }

    @Override
    public boolean isOutdated() {
        return call.filter(each -> each.wasEdited().getAsBoolean()).isPresent();
    }

    @Override
    public void interrupt() {
        stopRequested.countDown();
        java.interrupt();
    }

    @Override
    public void close() {
        java.close();
    }
}
