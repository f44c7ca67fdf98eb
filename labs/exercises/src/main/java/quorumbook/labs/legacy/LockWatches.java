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
record LockWatches(LockJudges judges) {

    /** One worker's watches in one observation. */
    private record WorkerWatches(Event.Noted event, String worker, List<String> znodes) {}

    private List<List<WorkerWatches>> snapshots() {
        List<List<WorkerWatches>> snapshots = new ArrayList<>(List.of(new ArrayList<>()));
        for (Event.Noted noted : judges.trial().all(Event.Noted.class)) {
            LockNotes.WATCHED_BY
                    .subjectOf(noted)
                    .ifPresent(worker -> snapshots
                            .get(snapshots.size() - 1)
                            .add(new WorkerWatches(noted, worker, LockNotes.WATCHED_BY.read(noted))));
            if (LockNotes.CHILD_WATCHES.matches(noted)) {
                snapshots.add(new ArrayList<>());
            }
        }
        return snapshots;
    }

    Verdict oneWorkerIsWokenAtATime() {
        Evidence trial = judges.trial();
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
        return judges.ranToEnd()
                ? trial.unlessStarved(
                        LockNotes.POLLER, trial.passIfProved("each time a znode went, one copy was notified"))
                : judges.undecided();
    }

    private static void requireOneWatcherEach(List<WorkerWatches> snapshot, Failure failure) {
        Map<String, String> watchers = new HashMap<>();
        for (WorkerWatches watches : snapshot) {
            for (String znode : watches.znodes()) {
                String other = watchers.putIfAbsent(znode, watches.worker());
                if (other != null) {
                    failure.at(watches.event());
                    throw stopWith(
                            znode.equals(LockNotes.LOCK_ZNODE)
                                    ? failure.actual("{0} and {1} watch the lock", other, watches.worker())
                                    : failure.actual(
                                            "{0} and {1} watch the same znode, {2}",
                                            other, watches.worker(), LockNotes.abbreviated(znode)));
                }
            }
        }
    }

    /**
     * Fails if a worker watches a znode that is behind its own in the queue. Reports the last such observation, because in an earlier
     * observation the worker may have been about to list the queue again.
     */
    Optional<Verdict> failIfWaitingForLaterZnode() {
        return snapshots().stream()
                .flatMap(snapshot -> snapshot.stream()
                        .flatMap(watches -> failIfWaitingForLaterZnode(watches).stream())
                        .limit(1))
                .reduce((earlier, later) -> later);
    }

    private Optional<Verdict> failIfWaitingForLaterZnode(WorkerWatches watches) {
        long ownSequence = LockNotes.sequence(judges.trial()
                        .find(LockNotes.ZNODE.of(watches.worker()))
                        .map(LockNotes.QueueZnode::name)
                        .orElse(""))
                .orElse(Long.MAX_VALUE);
        return watches.znodes().stream()
                .filter(znode -> LockNotes.sequence(znode).orElse(0) > ownSequence)
                .findFirst()
                .map(later -> judges.trial()
                        .expected("{0}, with place {1}, waits for those before it", watches.worker(), ownSequence)
                        .at(watches.event())
                        .actual("it waits for one that came later"));
    }
}
