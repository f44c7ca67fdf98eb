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
    private static final Claim CURRENT = Claim.of(
                    "reads-are-current", "get sees every write that has returned, even on an instance that lags")
            .calling(StoreProject.METHODS);
    private static final Claim LINEARIZABLE = Claim.of(
                    "calls-are-linearizable", "concurrent calls on different instances are linearizable")
            .after(CURRENT);
    private static final Claim EARLIER = Claim.of("earlier-promises-hold", "the store keeps its earlier promises")
            .after(CURRENT);

    public StoreLinearizable() {
        super(StoreProject.stage(named("kafka/store-linearizable"))
                .on(Topics.ONE_BROKER)
                .program(INSTANCES, CURRENT, LINEARIZABLE, EARLIER)
                .independentSearches(
                        CURRENT.holdsWhen(
                                "a lagging instance is read",
                                ReadScenarios::laggingGet,
                                ReadScenarios::getOnANewInstance),
                        LINEARIZABLE
                                .holdsWhen("two calls overlap", ReadScenarios::overlappingCompare)
                                .budget(9)
                                .parallelism(PARALLELISM),
                        LINEARIZABLE.holdsWhen("three clients call at once", ReadScenarios::threeClients),
                        EARLIER.holdsWhen(
                                        "cases of the earlier stages run",
                                        OrderScenarios::oneCallAtATime,
                                        OrderScenarios::killedInPut)
                                .budget(3)
                                .parallelism(PARALLELISM),
                        StoreWalk.proving(LINEARIZABLE, StoreWalk.Stage.LINEARIZABLE))
                .extended(FailedPollScenarios.search(StoreWalk.Stage.LINEARIZABLE)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, CURRENT)
                .shares(3, LINEARIZABLE, EARLIER)
                .onlyIf(
                        "get waits on an instance that is several writes behind",
                        ReadScenarios::getFarBehind,
                        LINEARIZABLE,
                        EARLIER));
    }
}
