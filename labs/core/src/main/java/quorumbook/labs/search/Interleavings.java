package quorumbook.labs.search;

import java.util.List;
import java.util.stream.Stream;

/** Chooses where the second of two interleaved workers pauses. To save budget, it skips the orders that another case already covers. */
final class Interleavings {
    private Interleavings() {}

    /**
     * @param single a case in which the first worker paused, and the second ran to its end
     * @param scenario all traces of its scenario so far
     */
    static List<Visit> secondPauses(Trace single, List<Trace> scenario) {
        Point paused = single.firstPoint();
        List<Visit> later = single.after(paused);
        // After its last request, the first worker cannot observe anything that the second worker does.
        if (later.stream().noneMatch(visit -> isBy(paused, visit))) {
            return List.of();
        }
        boolean firstWrites = scenario.stream()
                .flatMap(trace -> trace.visits().stream())
                .anyMatch(visit -> isBy(paused, visit) && visit.kind() == Visit.Kind.INTERLEAVED_WRITE);
        // The order of two reads makes no difference.
        List<Visit> pauses = later.stream()
                .filter(visit -> !isBy(paused, visit))
                .filter(visit -> firstWrites || visit.kind() == Visit.Kind.INTERLEAVED_WRITE)
                .toList();
        // A pause after the last of these requests would give the same order as the case with a single pause.
        return pauses.subList(0, Math.max(0, pauses.size() - 1));
    }

    /**
     * Of similar pairs, those that combine the earliest and the latest pause of each worker. The first and the last pair alone miss a
     * reader that has just begun while a writer has almost finished.
     */
    static Stream<Plan> extremes(List<Plan> pairs) {
        return Stream.of(pairs.get(0), pairs.get(pairs.size() - 1)).flatMap(end -> {
            List<Plan> sameFirstPause = pairs.stream()
                    .filter(pair ->
                            pair.injections().get(0).equals(end.injections().get(0)))
                    .toList();
            return Stream.of(sameFirstPause.get(0), sameFirstPause.get(sameFirstPause.size() - 1));
        });
    }

    private static boolean isBy(Point worker, Visit visit) {
        return visit.point().window().equals(worker.window());
    }
}
