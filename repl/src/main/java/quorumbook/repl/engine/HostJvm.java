package quorumbook.repl.engine;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import quorumbook.agent.Answer;
import quorumbook.agent.InstanceCall;
import quorumbook.agent.Message;
import quorumbook.agent.Op;
import quorumbook.agent.Text;
import quorumbook.labs.io.DaemonThreads;
import quorumbook.repl.engine.jvm.ChildJvm;
import quorumbook.repl.engine.jvm.Ending;
import quorumbook.repl.engine.jvm.JvmEnded;

/** A child JVM that runs instances of the learner's program, and routes their reports and results. */
final class HostJvm {
    /** Idle threads of stopped instances stay, such as an executor's, and the sandbox allows 200. */
    private static final int MAX_THREADS = 110;

    /** The sandbox's output limit is for a whole JVM, and allows about 8,000 messages. */
    private static final int MAX_MESSAGES = 2_000;

    private final WarmJvm warm;
    private final Map<Integer, HostedProgram> programs = new ConcurrentHashMap<>();
    private final Map<ByteBuffer, byte[]> instrumented = new ConcurrentHashMap<>();
    private final AtomicInteger messages = new AtomicInteger();
    private volatile int threads;
    private volatile boolean retired;

    private HostJvm(WarmJvm warm) {
        this.warm = warm;
    }

    static HostJvm in(WarmJvm warm) {
        HostJvm host = new HostJvm(warm);
        warm.overheard().reportsGoTo(report -> host.route(report.instance(), program -> program.reported(report)));
        warm.overheard().resultsGoTo(result -> host.route(result.instance(), program -> program.ended(result.reply())));
        DaemonThreads.start("quorumbook-host-exit", () -> host.exited(warm.jvm().ending()));
        return host;
    }

    private void route(int instance, Consumer<HostedProgram> delivery) {
        messages.incrementAndGet();
        Optional.ofNullable(programs.get(instance)).ifPresent(delivery);
    }

    private void exited(Ending ending) {
        programs.values().forEach(program -> program.exited(ending));
    }

    ChildJvm jvm() {
        return warm.jvm();
    }

    WarmJvm warm() {
        return warm;
    }

    boolean hasRoom() {
        return jvm().isAlive() && threads < MAX_THREADS && messages.get() < MAX_MESSAGES;
    }

    byte[] instrumented(byte[] definition) {
        return instrumented.computeIfAbsent(ByteBuffer.wrap(definition), key -> StopChecks.addTo(definition));
    }

    /** Waits until the JVM has started. */
    synchronized void open(int id, HostedProgram program) {
        programs.put(id, program);
        send(Message.of(Op.OPEN_INSTANCE, out -> {
                    out.writeInt(id);
                    program.connections().writeTo(out);
                }))
                .ifPresent(reply -> threads = threadCount(reply));
    }

    private static int threadCount(byte[] reply) {
        try (DataInputStream in = Message.open(reply)) {
            return Answer.read(in) == Answer.VALUE ? Integer.parseInt(Text.read(in)) : MAX_THREADS;
        } catch (IOException | NumberFormatException e) {
            return MAX_THREADS;
        }
    }

    synchronized void call(InstanceCall call) {
        send(call.command())
                .filter(reply -> reply.length == 0 || reply[0] != Answer.DONE.ordinal())
                .ifPresent(reply -> route(call.instance(), program -> program.ended(reply)));
    }

    synchronized void stop(int id) {
        if (programs.remove(id) != null) {
            send(Message.of(Op.STOP_INSTANCE, out -> out.writeInt(id)));
            killIfUnused();
        }
    }

    /** The JVM ends with its last instance. */
    synchronized void retire() {
        retired = true;
        killIfUnused();
    }

    private void killIfUnused() {
        if (retired && programs.isEmpty()) {
            jvm().kill();
        }
    }

    /** Empty if the JVM has ended, which all of its programs are then told. */
    private Optional<byte[]> send(byte[] command) {
        messages.incrementAndGet();
        try {
            jvm().reach(addresses(Connections::reach), addresses(Connections::ensemble));
            return Optional.of(jvm().quickly(command));
        } catch (JvmEnded e) {
            exited(e.ending());
            return Optional.empty();
        }
    }

    private Set<String> addresses(Function<Connections, Set<String>> kind) {
        return programs.values().stream()
                .flatMap(program -> kind.apply(program.connections()).stream())
                .collect(Collectors.toSet());
    }
}
