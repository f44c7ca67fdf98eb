package quorumbook.labs.zookeeper.discovery;

import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;

/** A client that follows servers going online and offline, and keeps working while ZooKeeper is unreachable. */
public final class Discovery extends Exercise {
    private static final Claim ALL_USED = Claim.of("all-servers-are-used", "pick() uses all servers that are online")
            .calling("discover(String path) and String pick()");
    static final Claim NEW_SERVERS = Claim.of("new-servers-are-used", "a server that comes online gets requests")
            .after(ALL_USED);
    private static final Claim OFFLINE_DROPPED = Claim.of(
                    "offline-servers-are-dropped", "a server that goes offline gets no more requests")
            .after(ALL_USED);
    private static final Claim LIST_SURVIVES = Claim.of(
                    "list-survives-an-outage", "while ZooKeeper is unreachable, the last known servers are used")
            .after(ALL_USED);
    private static final Claim CATCHES_UP = Claim.of(
                    "current-after-an-outage", "after the outage the list is current again")
            .after(ALL_USED);
    static final Claim NO_POLLING = Claim.of("client-does-not-poll", "the client waits for watches and does not poll")
            .after(ALL_USED);

    public Discovery() {
        super(named("zookeeper/discovery")
                .revision(2)
                .given(draw -> draw.word("servers", "/servers-"))
                .znode("$servers", "")
                .program(1, ALL_USED, NEW_SERVERS, OFFLINE_DROPPED, LIST_SURVIVES, CATCHES_UP, NO_POLLING)
                .independentSearches(
                        ALL_USED.holdsWhen("two servers are online", run -> new DiscoverScenarios(run).firstList())
                                .budget(4),
                        NEW_SERVERS
                                .holdsWhen(
                                        "more servers come online",
                                        run -> new DiscoverScenarios(run).serversComeOnline())
                                .budget(9),
                        OFFLINE_DROPPED.holdsWhen(
                                "servers go offline",
                                run -> new DiscoverScenarios(run).serversGoOffline(),
                                run -> new DiscoverScenarios(run).serverGoesOfflineAtTheStart()),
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
                                "events happen in a random order",
                                (run, walk) -> new DiscoverScenarios(run).walk(walk)))
                .onFailure("pick(…)", "Repeated calls of pick() did not return exactly the servers that are online.")
                .onFailure(
                        "pick() uses the last known list {0}",
                        "pick() did not use the last known servers while ZooKeeper was unreachable."));
    }
}
