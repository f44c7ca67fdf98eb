package quorumbook.labs.zookeeper.persistentwatches;

import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.ZooKeeperFaults;

/** The learner caches a subtree with one persistent recursive watch. Such a watch does not report changes made during a disconnection. */
public final class PersistentWatches extends Exercise {
    static final Claim FOLLOWS = Claim.of("cache-follows-the-tree", "the cache follows changes at every depth")
            .calling("startCache(String root) and stopCache(String root)");
    static final Claim ONE_WATCH = Claim.of("one-watch-is-enough", "the cache has one watch, on the root")
            .after(FOLLOWS);
    static final Claim NO_POLLING = Claim.of("cache-does-not-poll", "the cache waits for its watch and does not poll")
            .after(FOLLOWS);
    static final Claim RELOADS = Claim.of(
                    "cache-reloads-after-a-disconnection", "the cache catches up after a disconnection")
            .after(FOLLOWS);
    private static final Claim STOPS = Claim.of("stopped-cache-is-silent", "a stopped cache reads nothing more")
            .after(NO_POLLING);
    private static final Claim NO_GAP = Claim.of(
                    "nothing-is-missed-at-the-start", "the cache sees a change that is made while it loads")
            .after(FOLLOWS);

    public PersistentWatches() {
        super(withHeadlines(named("zookeeper/persistent-watches"))
                .revision(2)
                .given(draw -> draw.word("site", "/site-"))
                .znode("$site/eu/rack1", "on")
                .program(1, FOLLOWS, ONE_WATCH, NO_POLLING, RELOADS, STOPS, NO_GAP)
                .independentSearches(
                        FOLLOWS.holdsWhen(
                                        "znodes change at every depth",
                                        run -> new CacheScenarios(run).changesAtEveryDepth(),
                                        run -> new CacheScenarios(run).emptyAtTheStart(),
                                        run -> new CacheScenarios(run).changesBetweenReads())
                                .budget(12),
                        ONE_WATCH.holdsWhen("the cache runs", run -> new CacheScenarios(run).oneWatch()),
                        RELOADS.holdsWhen(
                                        "znodes change during a disconnection",
                                        run -> new CacheScenarios(run).disconnectionWhileIdle(),
                                        run -> new CacheScenarios(run).lostReads())
                                .budget(12),
                        NO_POLLING
                                .holdsWhen("nothing changes", run -> new CacheScenarios(run).nothingChanges())
                                .startedEarly(),
                        STOPS.holdsWhen("the cache is stopped", run -> new CacheScenarios(run).stop())
                                .startedEarly(),
                        NO_GAP.holdsWhen(
                                "a znode changes while the cache loads",
                                run -> new CacheScenarios(run).changesWhileLoading(),
                                run -> new CacheScenarios(run).changeDuringFirstReport()),
                        NO_GAP.holdsWhen(
                                        "a watcher runs before a call returns",
                                        run -> new CacheScenarios(run).watcherRunsFirst())
                                .budget(9)
                                .addedLater(),
                        FOLLOWS.holdsInWalks(
                                        "faults and changes come in a random order",
                                        (run, walk) -> new CacheScenarios(run).randomEvents(walk))
                                .budget(6),
                        FOLLOWS.holdsForOrdinaryData("the data is varied", CacheScenarios::ordinaryTree))
                .extended(ZooKeeperFaults.searches(
                        (run, faults) -> new CacheScenarios(run).survivesFaults(faults),
                        (run, faults) -> new CacheScenarios(run).stopSurvives(faults))));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(5, ONE_WATCH, RELOADS)
                .shares(4, FOLLOWS)
                .shares(3, STOPS)
                .shares(2, NO_GAP)
                .onlyWith(RELOADS, ONE_WATCH, NO_POLLING)
                .onlyWith(STOPS, ONE_WATCH, NO_POLLING)
                .onlyWith(NO_GAP, ONE_WATCH, NO_POLLING));
    }

    private static Builder withHeadlines(Builder exercise) {
        return exercise.onFailure(
                        "the last report(\"cache\", …)", "Your cache did not report the current state of the tree.")
                .onFailure(
                        "the cache watches {0} and nothing below it",
                        "Your cache does not have exactly one watch, on the root.")
                .onFailure("a change causes no read", "Your cache kept reading after it was stopped.");
    }
}
