package quorumbook.labs.zookeeper.persistentwatches;

import static quorumbook.labs.kit.Verdicts.pass;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import quorumbook.labs.Check;
import quorumbook.labs.Verdict;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.history.Note;
import quorumbook.labs.history.Waited;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Evidence;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Model;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.observe.Watches;
import quorumbook.labs.probe.SessionProbe;

/** A cache of a subtree with one recursive watch, which reports nothing of what happened during a disconnection. */
public final class PersistentWatches extends Exercise {
    private static final String CHANGES = "znodes change at every depth";
    private static final String DISCONNECTED = "znodes change during a disconnection";
    private static final String IDLE = "nothing changes";
    private static final String STOPPED = "the cache is stopped";
    private static final String STARTING = "a znode changes while the cache loads";

    /** The paths in the subtree that the cache's sessions watch. */
    private static final Note<List<String>> WATCHED = Note.words("watched paths", " ");

    private static final Note<Boolean> REACTED = Note.flag("the stopped cache reacted");

    private static final int CHANGES_AFTER_THE_STOP = 6;

    public PersistentWatches() {
        super(named("zookeeper/persistent-watches")
                .given(draw -> draw.word("site", "/site-"))
                .znode("$site/eu/rack1", "on")
                .trial(2, trial -> {
                    Model site = new Model(trial, trial.freshZnode("site"));
                    List<Worker> caches = trial.workers("cache", 2);
                    follow(trial, site, caches.get(0));
                    stop(trial, site, caches.get(0));
                    changeWhileLoading(trial, site, caches.get(1));
                }));
    }

    private static void follow(Trial trial, Model site, Worker cache) throws Exception {
        Trial.Action caughtUp = () -> cache.awaitReport("cache", site.contents());
        trial.phase(CHANGES);
        site.putAll("eu", "eu/rack1");
        cache.call(Call.of("startCache", site.root()));
        caughtUp.run();
        for (String name : List.of("us", "eu/rack1/db", "eu/rack1/db/disk", "eu/rack1/db/disk", "eu")) {
            site.putAll(name);
            caughtUp.run();
        }
        // The znode has gone when the cache reads it, or else soon after.
        cache.interleave(
                RequestKind.READ, site.root(), () -> site.putAll("eu", "us/rack9"), () -> site.remove("us/rack9"));
        site.remove("eu/rack1/db/disk");
        caughtUp.run();
        Watches watches = SessionProbe.watches(trial.cluster());
        trial.note(
                WATCHED,
                cache.link().handshakes().stream()
                        .flatMap(session -> watches.by(session.granted()).stream())
                        .filter(path -> path.startsWith(site.root()))
                        .distinct()
                        .toList());
        trial.inspect(site.root());

        // Before the disconnection: a load that is left over from the changes would hide a missing reload.
        trial.phase(IDLE);
        Polling.listen(trial, cache);

        trial.phase(DISCONNECTED);
        cache.cutOff(() -> {
            site.remove("eu/rack1/db");
            site.putAll("eu/rack1", "us/rack2");
        });
        caughtUp.run();
    }

    private static void stop(Trial trial, Model site, Worker cache) throws Exception {
        trial.phase(STOPPED);
        cache.call(Call.of("stopCache", site.root()));
        // The removal of the watch is an event too, and may cause a last load. Only a cache that reacts each time is at
        // fault.
        for (int change = 1; ; change++) {
            Idle.await(cache.link());
            long before = cache.link().requests(RequestKind.READ);
            Callable<Boolean> hasRead = () -> cache.link().requests(RequestKind.READ) != before;
            site.putAll("us");
            Waited waited = trial.bench().patience().quiet(Polling.SILENCE, hasRead);
            boolean reacted = hasRead.call();
            if (!reacted || change == CHANGES_AFTER_THE_STOP) {
                trial.note(REACTED, reacted, Optional.of(waited));
                return;
            }
        }
    }

    private static void changeWhileLoading(Trial trial, Model site, Worker cache) throws Exception {
        trial.phase(STARTING);
        cache.call(Call.NOTHING);
        cache.interleave(
                RequestKind.GET_DATA,
                site.path("eu/rack1"),
                () -> cache.start(Call.of("startCache", site.root())),
                () -> site.putAll("eu/rack1"));
        cache.awaitReturn();
        cache.awaitReport("cache", site.contents());
    }

    @Override
    public List<Check> checks() {
        String first = "cache-follows-the-tree";
        String silent = "cache-does-not-poll";
        return List.of(
                check(
                        first,
                        "the cache follows changes at every depth",
                        Checks.callable(
                                "startCache(String root) and stopCache(String root)", Checks.completes(CHANGES))),
                check("one-watch-is-enough", "the cache has one watch, on the root", PersistentWatches::watchesTheRoot)
                        .after(first),
                check(silent, "the cache waits for its watch and does not poll", e -> Polling.isAbsent(e.phase(IDLE)))
                        .after(first),
                check(
                                "cache-reloads-after-a-disconnection",
                                "the cache catches up after a disconnection",
                                Checks.completes(DISCONNECTED))
                        .after(first),
                check("stopped-cache-is-silent", "a stopped cache reads nothing more", PersistentWatches::isSilent)
                        .after(silent),
                check(
                                "nothing-is-missed-at-the-start",
                                "the cache sees a change that is made while it loads",
                                Checks.completes(STARTING))
                        .after(first));
    }

    private static Verdict watchesTheRoot(Evidence evidence) {
        Evidence phase = evidence.phase(CHANGES);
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
        Evidence phase = evidence.phase(STOPPED);
        return phase.get(REACTED)
                ? phase.expected("after stopCache, a change causes no read")
                        .at(Event.Called.class)
                        .actual("the cache read again, so its watcher is still registered")
                : phase.unlessStarved(REACTED, pass("a change after stopCache caused no read"));
    }
}
