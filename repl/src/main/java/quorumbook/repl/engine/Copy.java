package quorumbook.repl.engine;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import quorumbook.agent.Answer;
import quorumbook.agent.Message;
import quorumbook.agent.Op;
import quorumbook.agent.Reported;
import quorumbook.agent.Text;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.labs.output.ClientSettings;
import quorumbook.labs.output.ProgramLog;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.labs.program.Program;
import quorumbook.labs.program.Report;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.jvm.ChildJvm;
import quorumbook.repl.engine.jvm.JvmEnded;

/** One copy of the learner's program, from the moment when its JVM, forked ahead, is told what to be. */
final class Copy implements Program {
    private static final Duration GRACE = Duration.ofMillis(700);
    private static final Duration CLOSING = Duration.ofMillis(1500);

    private final String client;
    private final ChildJvm jvm;
    private final ReceivedLog log;
    private final Clock clock;
    private final Consumer<Report> sink;
    private final Consumer<Copy> closed;
    private final CallCompiler compiler;
    // Used by one call at a time.
    private final Set<ByteBuffer> defined = new HashSet<>();
    private final Set<String> opened = new HashSet<>();
    private volatile CompletableFuture<End> over = new CompletableFuture<>();
    private volatile boolean killed;

    private Copy(String client, WarmJvm warm, Task task, Clock clock, Consumer<Report> sink, Consumer<Copy> closed) {
        this.client = client;
        this.compiler = task.compiler();
        this.jvm = warm.jvm();
        this.log = task.logs().open(warm, 0);
        this.clock = clock;
        this.sink = sink;
        this.closed = closed;
    }

    /** Starts it on a thread of its own and returns at once. */
    static Copy start(
            String client, WarmJvm warm, Task task, Clock clock, Consumer<Report> sink, Consumer<Copy> closed) {
        Copy copy = new Copy(client, warm, task, clock, sink, closed);
        warm.overheard().reportsGoTo(copy::reported);
        copy.begin(task.compiled(), Optional.of(task.connections()));
        return copy;
    }

    @Override
    public void call(String java) throws NotRunnableException {
        if (end().isEmpty()) {
            throw new IllegalStateException(client + " is still in its previous call");
        }
        Compiled compiled = compiler.compile(java);
        over = new CompletableFuture<>();
        begin(compiled, Optional.empty());
    }

    /** @param first the addresses, for the first call only */
    private void begin(Compiled compiled, Optional<Connections> first) {
        DaemonThreads.start("quorumbook-program " + client, () -> run(compiled, first));
    }

    /** Compiles a call against the learner's definitions. */
    interface CallCompiler {
        Compiled compile(String java) throws NotRunnableException;
    }

    /** What a copy is told: the addresses, then the program. */
    record Task(Connections connections, Compiled compiled, CallCompiler compiler, ReceivedLog.Factory logs) {}

    private void run(Compiled compiled, Optional<Connections> first) {
        try {
            over.complete(endOf(compiled, first));
        } catch (JvmEnded e) {
            if (killed) {
                over.complete(CallEnds.KILLED);
            } else {
                CallEnds.completeWithExit(over, client, e.ending());
            }
        } catch (IOException | RuntimeException e) {
            fail(Texts.of("{0} could not be told its program: {1}", client, e.getMessage()), e);
        }
    }

    private End endOf(Compiled compiled, Optional<Connections> first) throws JvmEnded, IOException {
        if (first.isPresent()) {
            jvm.reach(first.get().reach(), first.get().ensemble());
            define(Message.of(Op.OPEN_LOG, out -> {}));
            define(LearnerJvm.connection(first.get()));
        }
        for (byte[] each : compiled.definitions()) {
            if (defined.add(ByteBuffer.wrap(each))) {
                define(StopChecks.addTo(each));
            }
        }
        for (Compiled.Opening opening : compiled.openings()) {
            End end = invoke(opened.add(opening.variable()) ? opening.invocations() : List.of());
            if (!(end instanceof End.Returned)) {
                return end;
            }
        }
        for (byte[] each : first.isPresent() ? compiled.initializers() : List.<byte[]>of()) {
            // One that throws leaves its variable empty, as at the prompt: it may be of an exercise before this one.
            if (CallEnds.ofReply(jvm.command(each)) instanceof End.JvmGone gone) {
                return gone;
            }
        }
        return invoke(compiled.invocations());
    }

    private End invoke(List<byte[]> invocations) throws JvmEnded, IOException {
        End end = new End.Returned("");
        for (byte[] each : invocations) {
            end = CallEnds.ofReply(jvm.command(each));
        }
        return end;
    }

    private void fail(String sentence, Exception why) {
        over.completeExceptionally(new ClusterException(sentence, why));
    }

    private void define(byte[] command) throws JvmEnded, IOException {
        try (DataInputStream in = Message.open(jvm.command(command))) {
            Answer answer = Answer.read(in);
            if (answer != Answer.DONE) {
                throw new IOException(answer + ": " + Text.read(in));
            }
        }
    }

    private synchronized void reported(Reported reported) {
        try {
            sink.accept(new Report(clock.instant(), client, reported.what(), reported.value(), reported.overlaps()));
        } catch (RuntimeException e) {
            // Whoever asks for the end hears of it; until then the program must not go on unheard.
            fail(Texts.of("A report of {0} was not taken in: {1}", client, e.getMessage()), e);
            jvm.kill();
        }
    }

    @Override
    public String client() {
        return client;
    }

    @Override
    public long pid() {
        return jvm.pid();
    }

    Duration cpu() {
        return jvm.cpu();
    }

    @Override
    public Optional<End> end() {
        return CallEnds.now(over);
    }

    @Override
    public Optional<End> awaitEnd(Duration patience) throws InterruptedException {
        return CallEnds.await(over, patience);
    }

    @Override
    public String printed() {
        return log.printed();
    }

    @Override
    public ProgramLog log() {
        return log.fetch();
    }

    @Override
    public List<ClientSettings> kafkaClients() throws InterruptedException {
        return log.kafkaClients();
    }

    @Override
    public void kill() throws InterruptedException {
        killed = true;
        jvm.killAndWait();
        over.complete(CallEnds.KILLED);
    }

    @Override
    public void pause() throws InterruptedException {
        try {
            jvm.pause();
        } catch (IOException e) {
            throw new ClusterException(Texts.of("Cannot pause {0} ({1}).", client, e.getMessage()), e);
        }
    }

    @Override
    public void resume() throws InterruptedException {
        try {
            jvm.resume();
        } catch (IOException e) {
            throw new ClusterException(Texts.of("Cannot resume {0} ({1}).", client, e.getMessage()), e);
        }
    }

    @Override
    public void close() {
        try {
            if (!jvm.isPaused() && isOverWithin(GRACE)) {
                leave();
            }
            kill();
        } catch (InterruptedException e) {
            killed = true;
            jvm.kill();
            Thread.currentThread().interrupt();
        } finally {
            closed.accept(this);
        }
    }

    private boolean isOverWithin(Duration grace) throws InterruptedException {
        if (!over.isDone() && jvm.isAlive()) {
            jvm.stop();
        }
        try {
            over.get(grace.toNanos(), TimeUnit.NANOSECONDS);
            return jvm.isAlive();
        } catch (TimeoutException | ExecutionException e) {
            return false;
        }
    }

    /** So that its sessions go with it, not a session timeout later; a server that does not answer is not waited for. */
    private void leave() throws InterruptedException {
        Thread leaving = DaemonThreads.start("quorumbook-program-leaving " + client, () -> {
            try {
                jvm.command(Message.of(Op.CLOSE, out -> {}));
            } catch (JvmEnded e) {
                // It has left in another way.
                return;
            }
        });
        leaving.join(CLOSING.toMillis());
    }
}
