package quorumbook.labs.zookeeper.persistentwatches;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;

/** A cache of a subtree with one recursive watch, which reports nothing of what happened during a disconnection. */
public final class PersistentWatches extends Exercise {
    static final String FOLLOWS = "cache-follows-the-tree";
    static final String ONE_WATCH = "one-watch-is-enough";
    static final String NO_POLLING = "cache-does-not-poll";

    private static final String CHANGES = "znodes change at every depth";
    private static final String RUNNING = "the cache runs";
    private static final String DISCONNECTED = "znodes change during a disconnection";
    private static final String IDLE = "nothing changes";
    private static final String STOPPED = "the cache is stopped";
    private static final String STARTING = "a znode changes while the cache loads";

    public PersistentWatches() {
        super(named("zookeeper/persistent-watches")
                .revision(2)
                .given(draw -> draw.word("site", "/site-"))
                .znode("$site/eu/rack1", "on")
                .search(
                        1,
                        Search.when(
                                        CHANGES,
                                        run -> new Cache(run).changesAtEveryDepth(),
                                        run -> new Cache(run).emptyAtTheStart(),
                                        run -> new Cache(run).changesBetweenReads())
                                .budget(12),
                        Search.when(RUNNING, run -> new Cache(run).oneWatch()),
                        Search.when(
                                        DISCONNECTED,
                                        run -> new Cache(run).disconnectionWhileIdle(),
                                        run -> new Cache(run).lostReads())
                                .budget(12),
                        Search.when(IDLE, run -> new Cache(run).nothingChanges())
                                .startedEarly(),
                        Search.when(STOPPED, run -> new Cache(run).stop()).startedEarly(),
                        Search.when(
                                STARTING,
                                run -> new Cache(run).changesWhileLoading(),
                                run -> new Cache(run).changeDuringFirstReport())));
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check(
                        FOLLOWS,
                        "the cache follows changes at every depth",
                        Checks.callable(
                                "startCache(String root) and stopCache(String root)", Checks.completes(CHANGES))),
                check(ONE_WATCH, "the cache has one watch, on the root", Checks.completes(RUNNING))
                        .after(FOLLOWS),
                check(NO_POLLING, "the cache waits for its watch and does not poll", Checks.completes(IDLE))
                        .after(FOLLOWS),
                check(
                                "cache-reloads-after-a-disconnection",
                                "the cache catches up after a disconnection",
                                Checks.completes(DISCONNECTED))
                        .after(FOLLOWS),
                check("stopped-cache-is-silent", "a stopped cache reads nothing more", Checks.completes(STOPPED))
                        .after(NO_POLLING),
                check(
                                "nothing-is-missed-at-the-start",
                                "the cache sees a change that is made while it loads",
                                Checks.completes(STARTING))
                        .after(FOLLOWS));
    }
}
