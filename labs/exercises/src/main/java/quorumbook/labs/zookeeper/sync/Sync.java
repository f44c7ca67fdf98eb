package quorumbook.labs.zookeeper.sync;

import java.util.Optional;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.NodeId;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Ensembles;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.ZooKeeperFaults;

/** The learner writes {@code readLatest}, which must see other clients' writes even if its server lags behind the leader. */
public final class Sync extends Exercise {
    private static final NodeId LEADER = NodeId.zk(2);

    /** An isolated follower keeps serving, and its clients keep their sessions, for longer than a call may take. */
    private static final ServerSettings SETTINGS = ServerSettings.DEFAULT
            .with("syncLimit", 60)
            .with("minSessionTimeout", 60_000)
            .with("maxSessionTimeout", 60_000);

    static final Claim WORKS = Claim.of("read-works", "readLatest returns the data, or null for a missing znode")
            .onFailure("readLatest did not return what the znode currently holds.")
            .calling("String readLatest(String path)");
    static final Claim NEVER_STALE = Claim.of("read-is-never-stale", "readLatest sees every confirmed write")
            .onFailure("readLatest did not return what the znode currently holds.")
            .after(WORKS);
    static final Claim NO_WRITE = Claim.of("nothing-is-written", "readLatest writes no znode")
            .onFailure("readLatest sent a write.")
            .after(WORKS);

    public Sync() {
        super(named("zookeeper/sync")
                .on(Ensemble.of(3).with(SETTINGS).stopped(), Capability.ISOLATE_ZOOKEEPER)
                .given(draw -> draw.word("price", "/price-"))
                .setUp(bench -> {
                    Ensembles.start(bench.cluster(), LEADER, NodeId.zk(1), LEADER);
                    Ensembles.start(bench.cluster(), LEADER, NodeId.zk(3));
                })
                .znode("$price", "10")
                .program(1, WORKS, NEVER_STALE, NO_WRITE)
                .script(trial -> trial.share(ReadScenarios.prepare(trial)))
                .independentSearches(
                        WORKS.holdsWhen(
                                        "the follower is up to date",
                                        run -> run.shared(ReadScenarios.class).upToDate(run),
                                        run -> run.shared(ReadScenarios.class).emptyData(run),
                                        run -> run.shared(ReadScenarios.class).exactText(run))
                                .alsoTests(NO_WRITE),
                        NEVER_STALE
                                .holdsWhen(
                                        "the follower lags",
                                        run -> run.shared(ReadScenarios.class).lagging(run))
                                .alsoTests(NO_WRITE)
                                .parallelism(1),
                        WORKS.holdsForOrdinaryData(
                                "the data is varied",
                                run -> run.shared(ReadScenarios.class).ordinaryTexts(run)))
                .extended(ZooKeeperFaults.searches(
                        (run, faults) -> run.shared(ReadScenarios.class).readUnderFaults(run, faults))));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(13, NEVER_STALE)
                .shares(4, WORKS)
                .shares(3, NO_WRITE)
                .onlyIf(
                        "readLatest returns a znode's text",
                        run -> run.shared(ReadScenarios.class).plainText(run),
                        NO_WRITE)
                .beforeSearches(trial -> trial.share(ReadScenarios.prepare(trial))));
    }
}
