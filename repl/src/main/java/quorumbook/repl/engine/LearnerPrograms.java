package quorumbook.repl.engine;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.program.NotRunnableException;
import quorumbook.labs.program.Program;
import quorumbook.labs.program.Programs;
import quorumbook.labs.program.Reach;
import quorumbook.labs.program.Report;
import quorumbook.labs.program.SharedJvm;

/** Runs copies of what the learner has defined, each in a JVM of the pool; whatever runs ends with this. */
public final class LearnerPrograms implements AutoCloseable {
    private final WarmPool pool;
    private final Supplier<LearnerJava> java;
    private final OpenedFiles files = new OpenedFiles();

    private final List<HostJvms> shared = new CopyOnWriteArrayList<>();
    // Guarded by this.
    private final List<Copy> running = new ArrayList<>();
    private boolean closed;

    /** @param java is asked when a program is started */
    public LearnerPrograms(WarmPool pool, Supplier<LearnerJava> java) {
        this.pool = pool;
        this.java = java;
    }

    /** The files whose lines the programs' stack frames refer to. */
    public OpenedFiles files() {
        return files;
    }

    /** Those of one attempt: its values are given to each copy, its clock stamps what they report. */
    public Programs of(Map<String, String> given, Clock clock) {
        return of(given, Set.of(), clock);
    }

    /**
     * As above, where a copy reaches no server that it was not given.
     *
     * @param others addresses that servers tell of, {@code host:port} each
     */
    public Programs of(Map<String, String> given, Set<String> others, Clock clock) {
        Function<Reach, Connections> connections =
                reach -> new Connections(reach.connectString(), reach.bootstrapServers(), given, others);
        Copy.CallCompiler compiler = call -> java.get().compile(call, files);
        ReceivedLog.Factory logs = ReceivedLog.factory(clock, () -> new SourceMap(java.get(), files));
        return new Programs() {
            @Override
            public Program start(String client, Reach reach, String call, Consumer<Report> sink)
                    throws NotRunnableException {
                Copy.Task task = new Copy.Task(connections.apply(reach), compiler.compile(call), compiler, logs);
                return LearnerPrograms.this.start(client, task, clock, sink);
            }

            @Override
            public SharedJvm share() {
                HostJvms hosts = new HostJvms(pool, compiler, connections, clock, logs, LearnerPrograms.this::closed);
                shared.add(hosts);
                return hosts;
            }

            @Override
            public Duration cpu() {
                return cpuOfCopies().plus(java.get().cpu());
            }

            @Override
            public void expect(int copies) {
                pool.expect(copies);
            }
        };
    }

    private synchronized Copy start(String client, Copy.Task task, Clock clock, Consumer<Report> sink) {
        if (closed) {
            throw new ClusterException("The workbook is closing.");
        }
        Copy copy = Copy.start(client, pool.take(), task, clock, sink, this::closed);
        running.add(copy);
        return copy;
    }

    private synchronized void closed(Copy copy) {
        if (running.remove(copy)) {
            refillIfIdle();
        }
    }

    private synchronized void closed(HostJvms hosts) {
        if (shared.remove(hosts)) {
            refillIfIdle();
        }
    }

    private void refillIfIdle() {
        if (running.isEmpty() && shared.isEmpty()) {
            pool.refillSoon();
        }
    }

    /** The processor time that the copies which run now have used so far, as far as this machine tells. */
    public Duration cpuOfCopies() {
        return Stream.concat(copies().stream().map(Copy::cpu), shared.stream().map(HostJvms::cpu))
                .reduce(Duration.ZERO, Duration::plus);
    }

    /** Ends every copy that still runs, by force. */
    public void endAll() {
        shared.forEach(HostJvms::close);
        copies().forEach(copy -> {
            try {
                copy.kill();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            copy.close();
        });
    }

    private synchronized List<Copy> copies() {
        return List.copyOf(running);
    }

    /** Ends them; the pool is not this one's. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        endAll();
    }
}
