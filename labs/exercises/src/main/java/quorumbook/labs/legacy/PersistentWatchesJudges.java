package quorumbook.labs.legacy;

import static quorumbook.labs.kit.Verdicts.pass;

import java.util.List;
import java.util.Map;
import quorumbook.labs.Verdict;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Judge;
import quorumbook.labs.kit.Polling;

/** Judges stored histories of revision 1 of the exercise {@code zookeeper/persistent-watches}. */
@SuppressWarnings("deprecation") // This judge must not change, so it keeps using deprecated API.
final class PersistentWatchesJudges {
    /** The paths in the subtree that the cache's sessions watch. */
    private static final Note<List<String>> WATCHED = Note.words("watched paths", " ");

    private static final Note<Boolean> STOPPED_CACHE_REACTED = Note.flag("the stopped cache reacted");

    private PersistentWatchesJudges() {}

    static Map<String, Judge> judges() {
        return Map.of(
                "one-watch-is-enough",
                PersistentWatchesJudges::watchesTheRoot,
                "cache-does-not-poll",
                evidence -> Polling.isAbsent(evidence.phase("nothing changes")),
                "stopped-cache-is-silent",
                PersistentWatchesJudges::isSilent);
    }

    private static Verdict watchesTheRoot(Evidence evidence) {
        Evidence phase = evidence.phase("znodes change at every depth");
        List<String> watched = phase.get(WATCHED);
        return watched.equals(List.of(phase.tree().root()))
                ? pass("the server has one watch for the cache, on {0}", watched)
                : phase.expected(
                                "the cache watches {0} and nothing below it",
                                phase.tree().root())
                        .at(WATCHED)
                        .actual("it watches {0}", watched);
    }

    private static Verdict isSilent(Evidence evidence) {
        Evidence phase = evidence.phase("the cache is stopped");
        return phase.get(STOPPED_CACHE_REACTED)
                ? phase.expected("after stopCache, a change causes no read")
                        .at(Event.Called.class)
                        .actual("the cache read again, so its watcher is still registered")
                : phase.unlessStarved(STOPPED_CACHE_REACTED, pass("a change after stopCache caused no read"));
    }
}
