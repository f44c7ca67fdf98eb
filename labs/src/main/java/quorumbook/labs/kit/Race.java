package quorumbook.labs.kit;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import quorumbook.labs.await.Eventually;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.program.NotRunnableException;

/** Implements {@link Trial#race}. */
@SuppressWarnings("deprecation") // It implements the deprecated Trial.race.
final class Race {
    /** Longer than a correct program needs between two reads, and far shorter than a session timeout. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private Race() {}

    static void run(List<Worker> racers, String path, Function<Worker, Call> call)
            throws NotRunnableException, InterruptedException {
        for (Worker racer : racers) {
            racer.start(Call.NOTHING);
        }
        for (Worker racer : racers) {
            racer.awaitPrepared();
        }
        Map<Worker, Integer> reads = new ConcurrentHashMap<>();
        Set<Worker> started = ConcurrentHashMap.newKeySet();
        AtomicBoolean over = new AtomicBoolean();
        try {
            for (Worker racer : racers) {
                racer.beforeReply(RequestKind.READ, path, () -> {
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
                racer.start(call.apply(racer));
                started.add(racer);
            }
            for (Worker racer : racers) {
                racer.awaitReturn();
            }
        } finally {
            over.set(true);
        }
    }
}
