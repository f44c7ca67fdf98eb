package quorumbook.repl.engine;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import quorumbook.agent.LogBatch;
import quorumbook.agent.LogEntry;
import quorumbook.agent.LogTail;
import quorumbook.agent.SentRequest;
import quorumbook.labs.output.OutputEntry;
import quorumbook.labs.output.ProgramLog;
import quorumbook.repl.engine.jvm.ChildJvm;

/** Our side of one worker's log. */
final class ReceivedLog {
    private static final Duration FETCH_TIMEOUT = Duration.ofSeconds(2);

    /** If batches seem to take longer, their JVM has another clock: that of Docker's virtual machine. */
    private static final Duration MAX_LATENCY = Duration.ofSeconds(2);

    private final ChildJvm jvm;
    private final int instance;
    private final Clock clock;
    private final Supplier<SourceMap> sources;
    private final Semaphore answers = new Semaphore(0);
    private volatile boolean wanted;
    // Guarded by this.
    private final LogTail tail = new LogTail();
    private List<SentRequest> requests = List.of();
    private long leastDelay = Long.MAX_VALUE;

    private ReceivedLog(ChildJvm jvm, int instance, Clock clock, Supplier<SourceMap> sources) {
        this.jvm = jvm;
        this.instance = instance;
        this.clock = clock;
        this.sources = sources;
    }

    /** Opens the log of an instance, or with 0 that of the whole JVM. */
    interface Factory {
        ReceivedLog open(WarmJvm warm, int instance);
    }

    static Factory factory(Clock clock, Supplier<SourceMap> sources) {
        return (warm, instance) -> {
            ReceivedLog log = new ReceivedLog(warm.jvm(), instance, clock, sources);
            warm.overheard().logGoesTo(instance, log);
            return log;
        };
    }

    synchronized void add(LogBatch batch) {
        leastDelay = Math.min(leastDelay, System.nanoTime() - batch.nanos());
        tail.add(batch);
        if (batch.fetched() && wanted) {
            requests = batch.requests();
            answers.release();
        }
    }

    String printed() {
        return fetch().output().stream()
                .map(ProgramLog.Timed::entry)
                .filter(entry -> entry.kind() == OutputEntry.Kind.LINE)
                .map(entry -> entry.text() + "\n")
                .collect(Collectors.joining());
    }

    ProgramLog fetch() {
        if (jvm.isUp() && !jvm.isPaused()) {
            wanted = true;
            answers.drainPermits();
            jvm.requestLog(instance);
            try {
                boolean unused = answers.tryAcquire(FETCH_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return ProgramLog.EMPTY;
            }
        }
        return located(sources.get());
    }

    private synchronized ProgramLog located(SourceMap map) {
        long offset = leastDelay >= 0 && leastDelay < MAX_LATENCY.toNanos() ? 0 : leastDelay;
        Instant origin = clock.instant().minusNanos(System.nanoTime() - offset);
        List<ProgramLog.Timed> output = new ArrayList<>();
        for (LogEntry entry : tail.entries()) {
            Instant at = origin.plusNanos(entry.nanos());
            if (output.isEmpty() && tail.omitted() > 0) {
                output.add(new ProgramLog.Timed(
                        at, new OutputEntry(OutputEntry.Kind.OMITTED, Long.toString(tail.omitted()), List.of())));
            }
            output.add(new ProgramLog.Timed(
                    at,
                    new OutputEntry(
                            OutputEntry.Kind.valueOf(entry.kind().name()),
                            entry.text(),
                            entry.thrown().map(map::traces).orElse(List.of()))));
        }
        return new ProgramLog(
                output,
                requests.stream()
                        .map(sent -> new ProgramLog.Request(
                                sent.type(),
                                sent.path(),
                                sent.overlaps(),
                                sent.caller().flatMap(map::locate)))
                        .toList());
    }
}
