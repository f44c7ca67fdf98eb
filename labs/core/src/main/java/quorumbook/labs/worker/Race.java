package quorumbook.labs.worker;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.program.NotRunnableException;

/** Makes workers race: starts one call in each, and delays replies so that their reads of a path advance in lockstep. */
public final class Race {
    /** Longer than a correct program needs between two reads, and far shorter than a session timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private Race() {}

    public static void run(List<WorkerDriver> racers, String path, IntFunction<Invocation> call)
            throws NotRunnableException, InterruptedException {
        for (WorkerDriver racer : racers) {
            racer.start(Invocation.NOTHING);
        }
        for (WorkerDriver racer : racers) {
            racer.awaitPrepared();
        }
        Map<WorkerDriver, Integer> reads = new ConcurrentHashMap<>();
        Set<WorkerDriver> started = ConcurrentHashMap.newKeySet();
        AtomicBoolean over = new AtomicBoolean();
        try {
            for (WorkerDriver racer : racers) {
                racer.proxy().beforeReply(RequestKind.READ, path, () -> {
                    int own = reads.merge(racer, 1, Integer::sum);
                    if (!Eventually.holds(
                            TIMEOUT,
                            () -> over.get()
                                    || racers.stream()
                                            .allMatch(other -> reads.getOrDefault(other, 0) >= own
                                                    || (started.contains(other)
                                                            && other.end().isPresent())))) {
                        over.set(true);
                    }
                });
                racer.start(call.apply(racers.indexOf(racer)));
                started.add(racer);
            }
            for (WorkerDriver racer : racers) {
                racer.awaitReturn();
            }
        } finally {
            over.set(true);
        }
    }
}
