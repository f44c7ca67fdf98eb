package quorumbook.labs.zookeeper.discovery;

import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.ZooKeeperFaults;

/** The learner writes a client (the caller) that tracks the online service instances, and keeps working while ZooKeeper is unreachable. */
public final class Discovery extends Exercise {
    static final Claim ALL_USED = Claim.of(
                    "all-servers-are-used", "pick() uses all instances that are online at its start")
            .calling("discover(String path) and String pick()");
    static final Claim NEW_INSTANCES = Claim.of(
                    "new-servers-are-used", "while nothing fails, an instance that comes online gets payments")
            .after(ALL_USED);
    private static final Claim OFFLINE_DROPPED = Claim.of(
                    "offline-servers-are-dropped",
                    "while nothing fails, an instance that goes offline gets no more payments")
            .after(ALL_USED);
    private static final Claim LIST_SURVIVES = Claim.of(
                    "list-survives-an-outage", "while ZooKeeper is unreachable, the last known instances are used")
            .after(ALL_USED);
    private static final Claim CATCHES_UP = Claim.of(
                    "current-after-an-outage", "after the outage the list is current again")
            .after(ALL_USED);
    static final Claim NO_POLLING = Claim.of("client-does-not-poll", "the caller waits for watches and does not poll")
            .after(ALL_USED);

    public Discovery() {
        super(named("zookeeper/discovery")
                .revision(2)
                .given(draw -> draw.word("servers", "/servers-"))
                .znode("$servers", "")
                .program(1, ALL_USED, NEW_INSTANCES, OFFLINE_DROPPED, LIST_SURVIVES, CATCHES_UP, NO_POLLING)
                .independentSearches(
                        ALL_USED.holdsWhen("two instances are online", run -> new DiscoverScenarios(run).firstList())
                                .budget(4),
                        NEW_INSTANCES
                                .holdsWhen(
                                        "more instances come online",
                                        run -> new DiscoverScenarios(run).instancesComeOnline())
                                .budget(9),
                        OFFLINE_DROPPED.holdsWhen(
                                "instances go offline",
                                run -> new DiscoverScenarios(run).instancesGoOffline(),
                                run -> new DiscoverScenarios(run).instanceGoesOfflineAtTheStart()),
                        LIST_SURVIVES
                                .holdsWhen(
                                        "ZooKeeper is unreachable",
                                        run -> new DiscoverScenarios(run).outageWhileIdle(),
                                        run -> new DiscoverScenarios(run).outageDuringReads())
                                .budget(6),
                        CATCHES_UP
                                .holdsWhen(
                                        "ZooKeeper is reachable again",
                                        run -> new DiscoverScenarios(run).changesDuringOutages(),
                                        run -> new DiscoverScenarios(run).lostReads())
                                .budget(12),
                        NO_POLLING
                                .holdsWhen("nothing changes", run -> new DiscoverScenarios(run).nothingChanges())
                                .startedEarly(),
                        OFFLINE_DROPPED.holdsInWalks(
                                "faults and changes come in a random order",
                                (run, walk) -> new DiscoverScenarios(run).walk(walk)),
                        OFFLINE_DROPPED.holdsForOrdinaryData(
                                "the data is varied", DiscoverScenarios::ordinaryAddresses))
                .extended(ZooKeeperFaults.searches((run, faults) -> new DiscoverScenarios(run).survivesFaults(faults)))
                .onFailure("pick(…)", "Repeated calls of pick() did not return exactly the instances that are online.")
                .onFailure(
                        "pick() uses the last known list {0}",
                        "pick() did not use the last known instances while ZooKeeper was unreachable."));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(3, LIST_SURVIVES)
                .shares(2, ALL_USED, NEW_INSTANCES, OFFLINE_DROPPED, CATCHES_UP)
                .onlyWith(OFFLINE_DROPPED, NEW_INSTANCES, NO_POLLING)
                .onlyWith(CATCHES_UP, NEW_INSTANCES, NO_POLLING));
    }
}
