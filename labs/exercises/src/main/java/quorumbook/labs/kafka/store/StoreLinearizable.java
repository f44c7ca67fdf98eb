package quorumbook.labs.kafka.store;

import static quorumbook.labs.kafka.store.StoreProject.INSTANCES;
import static quorumbook.labs.kafka.store.StoreProject.PARALLELISM;

import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Topics;

/** The second stage of the store: calls on different instances are linearizable, even on an instance that lags. */
public final class StoreLinearizable extends Exercise {
    private static final Claim READS_ARE_CURRENT = Claim.of(
                    "reads-are-current", "get sees every write that has returned, even on an instance that lags")
            .calling(StoreProject.METHODS);
    private static final Claim LINEARIZABLE = Claim.of(
                    "calls-are-linearizable", "concurrent calls on different instances are linearizable")
            .after(READS_ARE_CURRENT);
    private static final Claim EARLIER_STAGES_HOLD = Claim.of(
                    "earlier-promises-hold", "the store keeps its earlier promises")
            .after(READS_ARE_CURRENT);

    public StoreLinearizable() {
        super(StoreProject.stage(named("kafka/store-linearizable"))
                .on(Topics.ONE_BROKER)
                .program(INSTANCES, READS_ARE_CURRENT, LINEARIZABLE, EARLIER_STAGES_HOLD)
                .independentSearches(
                        READS_ARE_CURRENT.holdsWhen(
                                "a lagging instance is read",
                                ReadScenarios::laggingGet,
                                ReadScenarios::getOnANewInstance),
                        LINEARIZABLE
                                .holdsWhen("two calls overlap", ReadScenarios::overlappingCompare)
                                .budget(9)
                                .parallelism(PARALLELISM),
                        LINEARIZABLE.holdsWhen("three clients call at once", ReadScenarios::threeClients),
                        EARLIER_STAGES_HOLD
                                .holdsWhen(
                                        "cases of the earlier stages run",
                                        OrderScenarios::oneCallAtATime,
                                        OrderScenarios::killedInPut)
                                .budget(3)
                                .parallelism(PARALLELISM),
                        StoreWalk.searchFor(LINEARIZABLE, StoreWalk.Stage.LINEARIZABLE),
                        OrdinaryWrites.search(EARLIER_STAGES_HOLD, StoreWalk.Stage.LINEARIZABLE))
                .extended(FailedPollScenarios.search(StoreWalk.Stage.LINEARIZABLE)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, READS_ARE_CURRENT)
                .shares(3, LINEARIZABLE, EARLIER_STAGES_HOLD)
                .onlyIf(
                        "get waits on an instance that is several writes behind",
                        ReadScenarios::getFarBehind,
                        LINEARIZABLE,
                        EARLIER_STAGES_HOLD));
    }
}
