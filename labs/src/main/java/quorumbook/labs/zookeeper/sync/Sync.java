package quorumbook.labs.zookeeper.sync;

import java.util.List;
import quorumbook.labs.Check;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.kit.Checks;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Trial;

/** A read that sees other clients' writes, although its server lags behind the leader. */
public final class Sync extends Exercise {
    static final String NO_WRITE = "nothing-is-written";

    private static final String UP_TO_DATE = "the follower is up to date";
    private static final String LAGS = "the follower lags";
    private static final NodeId LEADER = NodeId.zk(2);

    /** An isolated follower keeps serving, and its clients keep their sessions, for longer than a call may take. */
    private static final ServerSettings SETTINGS = ServerSettings.DEFAULT
            .with("syncLimit", 60)
            .with("minSessionTimeout", 60_000)
            .with("maxSessionTimeout", 60_000);

    public Sync() {
        super(named("zookeeper/sync")
                .on(Ensemble.of(3).with(SETTINGS).stopped(), Capability.ISOLATE_ZOOKEEPER)
                .given(draw -> draw.word("price", "/price-"))
                .setUp(bench -> {
                    Ensembles.start(bench.cluster(), LEADER, NodeId.zk(1), LEADER);
                    Ensembles.start(bench.cluster(), LEADER, NodeId.zk(3));
                })
                .znode("$price", "10")
                .trial(1, Sync::search));
    }

    private static void search(Trial trial) throws Exception {
        LaggingFollower follower = LaggingFollower.in(trial);
        trial.search(
                Search.when(UP_TO_DATE, follower::upToDate, follower::emptyData, follower::exactText),
                Search.when(LAGS, follower::lagging).parallelism(1));
    }

    @Override
    public List<Check> checks() {
        String works = "read-works";
        return List.of(
                check(
                        works,
                        "readLatest returns the data, or null for a missing znode",
                        Checks.callable("String readLatest(String path)", Checks.completes(UP_TO_DATE))),
                check("read-is-never-stale", "readLatest sees every acknowledged write", Checks.completes(LAGS))
                        .after(works),
                check(NO_WRITE, "readLatest writes no znode", Checks.testedIn(UP_TO_DATE, LAGS))
                        .after(works));
    }
}
