package quorumbook.labs.zookeeper.configuration;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;

/** Configuration that is pushed to all workers, and is never a mix of two revisions or out of date. */
public final class Configuration extends Exercise {
    static final String REACHES_ALL = "changes-reach-all-workers";
    static final String ONLY_PUBLISHED = "only-published-revisions";
    static final String NO_POLLING = "followers-do-not-poll";

    private static final String PUSH = "a new revision is published";
    private static final String OVERLAP = "reads and writes overlap";
    private static final String STALE = "a revision is published out of order";
    private static final String RACE = "two publishers publish the same revision";
    private static final String LOST_WRITE = "a publisher loses its connection";
    private static final String DISCONNECT = "a follower loses its connection";
    private static final String IDLE = "nothing changes";

    public Configuration() {
        super(named("zookeeper/configuration")
                .revision(2)
                .given(draw -> draw.word("config", "/config-"))
                .znode("$config", "")
                .search(
                        3,
                        Search.when(PUSH, run -> new Deployment(run).twoFollowers()),
                        Search.when(
                                        OVERLAP,
                                        run -> new Deployment(run).publicationBetweenReads(),
                                        run -> new Deployment(run).readsBetweenWrites())
                                .budget(18),
                        Search.when(STALE, run -> new Deployment(run).wrongRevisions()),
                        Search.when(RACE, run -> new Deployment(run).race()).budget(9),
                        Search.when(LOST_WRITE, run -> new Deployment(run).lostWrite())
                                .budget(6),
                        Search.when(
                                        DISCONNECT,
                                        run -> new Deployment(run).disconnectionWhileIdle(),
                                        run -> new Deployment(run).lostReads())
                                .budget(12),
                        Search.when(IDLE, run -> new Deployment(run).nothingChanges())
                                .startedEarly()));
    }

    @Override
    public List<Check> checks() {
        return List.of(
                check(
                        REACHES_ALL,
                        "every follower gets each new revision",
                        Checks.callable(
                                "boolean publish(String path, int revision, Map<String, String> settings) and followConfig(String path)",
                                Checks.completes(PUSH))),
                check(ONLY_PUBLISHED, "a follower never uses settings that nobody published", Checks.completes(OVERLAP))
                        .after(REACHES_ALL),
                check(
                                "stale-publisher-is-refused",
                                "a revision is published once, and only after the one before it",
                                Checks.completes(STALE, RACE, LOST_WRITE))
                        .after(REACHES_ALL),
                check(
                                "current-after-a-reconnect",
                                "a follower catches up after it has lost its connection",
                                Checks.completes(DISCONNECT))
                        .after(REACHES_ALL),
                check(NO_POLLING, "the followers wait for watches and do not poll", Checks.completes(IDLE))
                        .after(REACHES_ALL));
    }
}
