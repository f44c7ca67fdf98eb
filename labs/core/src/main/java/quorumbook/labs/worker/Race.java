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
        Map<WorkerDriver, Integer> readCounts = new ConcurrentHashMap<>();
        Set<WorkerDriver> started = ConcurrentHashMap.newKeySet();
        AtomicBoolean lockstepEnded = new AtomicBoolean();
        try {
            for (WorkerDriver racer : racers) {
                racer.proxy().beforeReply(RequestKind.READ, path, () -> {
                    int ownReadCount = readCounts.merge(racer, 1, Integer::sum);
                    if (!Eventually.holds(
                            TIMEOUT,
                            () -> lockstepEnded.get()
                                    || racers.stream()
                                            .allMatch(other -> readCounts.getOrDefault(other, 0) >= ownReadCount
                                                    || (started.contains(other)
                                                            && other.end().isPresent())))) {
                        lockstepEnded.set(true);
                    }
                });
                racer.start(call.apply(racers.indexOf(racer)));
                started.add(racer);
            }
            for (WorkerDriver racer : racers) {
                racer.awaitReturn();
            }
        } finally {
            lockstepEnded.set(true);
        }
    }
}
