package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.stopWith;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Failure;

/** Judges which znodes the waiting workers watch, and how many workers are notified when a znode of the queue is deleted. */
record LockWatches(LockJudges checks) {

    /** One worker's watches in one observation. */
    private record Watched(Event.Noted event, String worker, List<String> znodes) {}

    private List<List<Watched>> snapshots() {
        List<List<Watched>> snapshots = new ArrayList<>(List.of(new ArrayList<>()));
        for (Event.Noted noted : checks.trial().all(Event.Noted.class)) {
            LockNotes.WATCHED_BY
                    .subjectOf(noted)
                    .ifPresent(worker -> snapshots
                            .get(snapshots.size() - 1)
                            .add(new Watched(noted, worker, LockNotes.WATCHED_BY.read(noted))));
            if (LockNotes.CHILD_WATCHES.matches(noted)) {
                snapshots.add(new ArrayList<>());
            }
        }
        return snapshots;
    }

    Verdict oneIsWokenAtATime() {
        Evidence trial = checks.trial();
        Failure failure = trial.expected("each waiting copy watches the znode before its own, and nothing else");
        snapshots().forEach(snapshot -> requireOneWatcherEach(snapshot, failure));
        String poller = trial.find(LockNotes.POLLER).orElse(LockNotes.NOBODY);
        if (!poller.equals(LockNotes.NOBODY)) {
            return trial.expected("{0} sends no requests until its watch fires", poller)
                    .at(LockNotes.POLLER)
                    .actual(
                            "it has a watch, and sent {0} more requests while no znode went",
                            LockNotes.POLLING_REQUESTS);
        }
        for (Event.Noted noted : trial.all(Event.Noted.class)) {
            for (String cause : LockNotes.NOTIFIED.subjectOf(noted).stream().toList()) {
                LockNotes.Notifications notifications = LockNotes.NOTIFIED.read(noted);
                if (notifications.children() > 0) {
                    return failure.at(noted)
                            .actual(
                                    "{0} fired {1} watches on the children of the lock",
                                    cause, notifications.children());
                }
                if (notifications.deleted() == 0) {
                    return failure.at(noted).actual("{0} fired no watch: the waiting copies poll", cause);
                }
            }
        }
        return checks.ranToEnd()
                ? trial.unlessStarved(
                        LockNotes.POLLER, trial.passIfProved("each time a znode went, one copy was notified"))
                : checks.undecided();
    }

    private static void requireOneWatcherEach(List<Watched> snapshot, Failure failure) {
        Map<String, String> watchers = new HashMap<>();
        for (Watched watched : snapshot) {
            for (String znode : watched.znodes()) {
                String other = watchers.putIfAbsent(znode, watched.worker());
                if (other != null) {
                    failure.at(watched.event());
                    throw stopWith(
                            znode.equals(LockNotes.ITSELF)
                                    ? failure.actual("{0} and {1} watch the lock", other, watched.worker())
                                    : failure.actual(
                                            "{0} and {1} watch the same znode, {2}",
                                            other, watched.worker(), LockNotes.abbreviated(znode)));
                }
            }
        }
    }

    /**
     * Fails if a worker watches a znode that is behind its own in the queue. Reports the last such observation, because in an earlier
     * observation the worker may have been about to list the queue again.
     */
    Optional<Verdict> waitsForALaterOne() {
        return snapshots().stream()
                .flatMap(snapshot -> snapshot.stream()
                        .flatMap(watched -> waitsForALaterOne(watched).stream())
                        .limit(1))
                .reduce((earlier, later) -> later);
    }

    private Optional<Verdict> waitsForALaterOne(Watched watched) {
        long own = LockNotes.sequence(checks.trial()
                        .find(LockNotes.ZNODE.of(watched.worker()))
                        .map(LockNotes.Queued::name)
                        .orElse(""))
                .orElse(Long.MAX_VALUE);
        return watched.znodes().stream()
                .filter(znode -> LockNotes.sequence(znode).orElse(0) > own)
                .findFirst()
                .map(later -> checks.trial()
                        .expected("{0}, with place {1}, waits for those before it", watched.worker(), own)
                        .at(watched.event())
                        .actual("it waits for one that came later"));
    }
}
