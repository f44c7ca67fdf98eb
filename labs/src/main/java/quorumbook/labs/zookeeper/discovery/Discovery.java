package quorumbook.labs.zookeeper.discovery;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;

/** A client that follows servers going online and offline, and keeps working while ZooKeeper is unreachable. */
public final class Discovery extends Exercise {
    static final String NEW_SERVERS = "new-servers-are-used";
    static final String NO_POLLING = "client-does-not-poll";

    private static final String START = "two servers are online";
    private static final String ONLINE = "more servers come online";
    private static final String OFFLINE = "servers go offline";
    private static final String OUTAGE = "ZooKeeper is unreachable";
    private static final String RECOVERY = "ZooKeeper is reachable again";
    private static final String IDLE = "nothing changes";

    public Discovery() {
        super(named("zookeeper/discovery")
                .revision(2)
                .given(draw -> draw.word("servers", "/servers-"))
                .znode("$servers", "")
                .search(
                        1,
                        Search.when(START, run -> new Client(run).firstList()).budget(4),
                        Search.when(ONLINE, run -> new Client(run).serversComeOnline())
                                .budget(9),
                        Search.when(
                                OFFLINE,
                                run -> new Client(run).serversGoOffline(),
                                run -> new Client(run).serverGoesOfflineAtTheStart(),
                                run -> new Client(run).newServerGoesOffline()),
                        Search.when(
                                        OUTAGE,
                                        run -> new Client(run).outageWhileIdle(),
                                        run -> new Client(run).outageDuringReads())
                                .budget(6),
                        Search.when(
                                        RECOVERY,
                                        run -> new Client(run).changesDuringOutages(),
                                        run -> new Client(run).lostReads())
                                .budget(12),
                        Search.when(IDLE, run -> new Client(run).nothingChanges())
                                .startedEarly()));
    }

    @Override
    public List<Check> checks() {
        String first = "all-servers-are-used";
        return List.of(
                check(
                        first,
                        "pick() uses all servers that are online",
                        Checks.callable("discover(String path) and String pick()", Checks.completes(START))),
                check(NEW_SERVERS, "a server that comes online gets requests", Checks.completes(ONLINE))
                        .after(first),
                check(
                                "offline-servers-are-dropped",
                                "a server that goes offline gets no more requests",
                                Checks.completes(OFFLINE))
                        .after(first),
                check(
                                "list-survives-an-outage",
                                "while ZooKeeper is unreachable, the last known servers are used",
                                Checks.completes(OUTAGE))
                        .after(first),
                check(
                                "current-after-an-outage",
                                "after the outage the list is current again",
                                Checks.completes(RECOVERY))
                        .after(first),
                check(NO_POLLING, "the client waits for watches and does not poll", Checks.completes(IDLE))
                        .after(first));
    }
}
