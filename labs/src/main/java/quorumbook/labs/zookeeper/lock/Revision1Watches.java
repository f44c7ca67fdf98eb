package quorumbook.labs.zookeeper.lock;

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

/** Judges what the waiting copies watch, and how many are notified when a znode of the queue goes. */
record Revision1Watches(Revision1 checks) {

    /** One copy's watches in one snapshot. */
    private record Watched(Event.Noted event, String copy, List<String> znodes) {}

    private List<List<Watched>> snapshots() {
        List<List<Watched>> snapshots = new ArrayList<>(List.of(new ArrayList<>()));
        for (Event.Noted noted : checks.trial().all(Event.Noted.class)) {
            Revision1Notes.WATCHED_BY
                    .subjectOf(noted)
                    .ifPresent(copy -> snapshots
                            .get(snapshots.size() - 1)
                            .add(new Watched(noted, copy, Revision1Notes.WATCHED_BY.read(noted))));
            if (Revision1Notes.CHILD_WATCHES.matches(noted)) {
                snapshots.add(new ArrayList<>());
            }
        }
        return snapshots;
    }

    Verdict oneIsWokenAtATime() {
        Evidence trial = checks.trial();
        Failure failure = trial.expected("each waiting copy watches the znode before its own, and nothing else");
        snapshots().forEach(snapshot -> requireOneWatcherEach(snapshot, failure));
        String poller = trial.find(Revision1Notes.POLLER).orElse(Revision1Notes.NOBODY);
        if (!poller.equals(Revision1Notes.NOBODY)) {
            return trial.expected("{0} sends no requests until its watch fires", poller)
                    .at(Revision1Notes.POLLER)
                    .actual(
                            "it has a watch, and sent {0} more requests while no znode went",
                            Revision1Notes.POLLING_REQUESTS);
        }
        for (Event.Noted noted : trial.all(Event.Noted.class)) {
            for (String cause :
                    Revision1Notes.NOTIFIED.subjectOf(noted).stream().toList()) {
                Revision1Notes.Told told = Revision1Notes.NOTIFIED.read(noted);
                if (told.children() > 0) {
                    return failure.at(noted)
                            .actual("{0} fired {1} watches on the children of the lock", cause, told.children());
                }
                if (told.deleted() == 0) {
                    return failure.at(noted).actual("{0} fired no watch: the waiting copies poll", cause);
                }
            }
        }
        return checks.isWhole()
                ? trial.unlessStarved(
                        Revision1Notes.POLLER, trial.passIfProved("each time a znode went, one copy was notified"))
                : checks.undecided();
    }

    private static void requireOneWatcherEach(List<Watched> snapshot, Failure failure) {
        Map<String, String> watchers = new HashMap<>();
        for (Watched watched : snapshot) {
            for (String znode : watched.znodes()) {
                String other = watchers.putIfAbsent(znode, watched.copy());
                if (other != null) {
                    failure.at(watched.event());
                    throw stopWith(
                            znode.equals(Revision1Notes.ITSELF)
                                    ? failure.actual("{0} and {1} watch the lock", other, watched.copy())
                                    : failure.actual(
                                            "{0} and {1} watch the same znode, {2}",
                                            other, watched.copy(), LockQueue.abbreviated(znode)));
                }
            }
        }
    }

    /** The last snapshot that shows one counts, because at an earlier one a copy may have been about to list the queue again. */
    Optional<Verdict> waitsForALaterOne() {
        return snapshots().stream()
                .flatMap(snapshot -> snapshot.stream()
                        .flatMap(watched -> waitsForALaterOne(watched).stream())
                        .limit(1))
                .reduce((earlier, later) -> later);
    }

    private Optional<Verdict> waitsForALaterOne(Watched watched) {
        long own = LockQueue.sequence(checks.trial()
                        .find(Revision1Notes.ZNODE.of(watched.copy()))
                        .map(Revision1Notes.Queued::name)
                        .orElse(""))
                .orElse(Long.MAX_VALUE);
        return watched.znodes().stream()
                .filter(znode -> LockQueue.sequence(znode).orElse(0) > own)
                .findFirst()
                .map(later -> checks.trial()
                        .expected("{0}, with place {1}, waits for those before it", watched.copy(), own)
                        .at(watched.event())
                        .actual("it waits for one that came later"));
    }
}
