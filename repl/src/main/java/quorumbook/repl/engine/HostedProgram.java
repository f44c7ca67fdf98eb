package quorumbook.repl.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import quorumbook.agent.InstanceCall;
import quorumbook.agent.InstanceCall.Step;
import quorumbook.agent.Reported;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.output.ClientSettings;
import quorumbook.labs.output.ProgramLog;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.labs.program.Program;
import quorumbook.labs.text.Texts;
import quorumbook.repl.engine.jvm.Ending;

/** An instance of the learner's program in a {@link HostJvm}. */
final class HostedProgram implements Program {
    private final HostJvm host;
    private final int id;
    private final String client;
    private final Connections connections;
    private final Copy.CallCompiler compiler;
    private final Consumer<Reported> sink;
    private final ReceivedLog log;

    // Used by one call at a time.
    private final Set<ByteBuffer> defined = new HashSet<>();
    private final Set<String> opened = new HashSet<>();
    private boolean initialized;

    private volatile CompletableFuture<End> current = new CompletableFuture<>();
    private volatile boolean killed;

    HostedProgram(
            HostJvm host,
            int id,
            String client,
            Connections connections,
            Copy.CallCompiler compiler,
            Consumer<Reported> sink,
            ReceivedLog log) {
        this.host = host;
        this.id = id;
        this.client = client;
        this.connections = connections;
        this.compiler = compiler;
        this.sink = sink;
        this.log = log;
    }

    Connections connections() {
        return connections;
    }

    @Override
    public void call(String java) throws NotRunnableException {
        if (end().isEmpty()) {
            throw new IllegalStateException(client + " is still in its previous call");
        }
        ParameterizedCall call = ParameterizedCall.compile(java, compiler);
        current = new CompletableFuture<>();
        if (killed) {
            current.complete(CallEnds.KILLED);
        } else {
            begin(call);
        }
    }

    void begin(ParameterizedCall call) {
        List<Step> steps = new ArrayList<>();
        for (byte[] definition : call.compiled().definitions()) {
            if (defined.add(ByteBuffer.wrap(definition))) {
                steps.add(new Step(host.instrumented(definition), true));
            }
        }
        for (Compiled.Opening opening : call.compiled().openings()) {
            if (opened.add(opening.variable())) {
                opening.invocations().forEach(command -> steps.add(new Step(command, true)));
            }
        }
        if (!initialized) {
            initialized = true;
            // An initializer that throws leaves its variable empty, as at the prompt.
            call.compiled().initializers().forEach(command -> steps.add(new Step(command, false)));
        }
        call.compiled().invocations().forEach(command -> steps.add(new Step(command, true)));
        host.call(new InstanceCall(id, call.arguments(), steps));
    }

    void ended(byte[] reply) {
        try {
            current.complete(CallEnds.ofReply(reply));
        } catch (IOException e) {
            fail(Texts.of("The program of {0} could not be run: {1}", client, e.getMessage()), e);
        }
    }

    void exited(Ending ending) {
        CallEnds.completeWithExit(current, client, ending);
    }

    synchronized void reported(Reported report) {
        try {
            sink.accept(report);
        } catch (RuntimeException e) {
            fail(Texts.of("A report of {0} could not be handled: {1}", client, e.getMessage()), e);
            kill();
        }
    }

    /** Also after the call has returned, since its watchers may go on. */
    private void fail(String message, Exception cause) {
        current.obtrudeException(new ClusterException(message, cause));
    }

    @Override
    public String client() {
        return client;
    }

    @Override
    public long pid() {
        return host.jvm().pid();
    }

    @Override
    public Optional<End> end() {
        return CallEnds.now(current);
    }

    @Override
    public Optional<End> awaitEnd(Duration timeout) throws InterruptedException {
        return CallEnds.await(current, timeout);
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
    public String printed() {
        return log.printed();
    }

    @Override
    public void kill() {
        killed = true;
        current.complete(CallEnds.KILLED);
        host.stop(id);
    }

    @Override
    public void pause() {
        throw new UnsupportedOperationException(
                "A worker of a search cannot be paused. Use a disturbance that holds it.");
    }

    @Override
    public void resume() {
        throw new UnsupportedOperationException("A worker of a search cannot be paused, and so cannot be resumed.");
    }

    @Override
    public void close() {
        kill();
    }
}
