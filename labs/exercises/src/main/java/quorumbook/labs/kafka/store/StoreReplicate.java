package quorumbook.labs.kafka.store;

import static quorumbook.labs.kafka.store.StoreProject.INSTANCES;
import static quorumbook.labs.kafka.store.StoreProject.PARALLELISM;

import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Topics;

/** The first stage of the key-value store exercise: all instances apply the same writes in the same order. */
public final class StoreReplicate extends Exercise {
    private static final Claim REPLICATED = Claim.of(
                    "writes-reach-every-copy", "a write on one instance reaches all instances")
            .calling(StoreProject.METHODS);
    private static final Claim DURABLE = Claim.of(
                    "new-copy-has-every-write", "a new instance gets every write that has returned")
            .after(REPLICATED);
    private static final Claim ORDERED = Claim.of(
                    "log-decides-the-order", "all instances apply the writes in the order of the log")
            .after(REPLICATED);

    public StoreReplicate() {
        super(StoreProject.stage(named("kafka/store-replicate"))
                .onFailure(
                        "one order of the calls explains all results",
                        "Your store returned results that no order of the writes explains.")
                .on(Topics.ONE_BROKER)
                .program(INSTANCES, REPLICATED, DURABLE, ORDERED)
                .independentSearches(
                        REPLICATED.holdsWhen("clients make one call at a time", OrderScenarios::oneCallAtATime),
                        DURABLE.holdsWhen("an instance is killed", OrderScenarios::killedInPut)
                                .budget(6)
                                .parallelism(PARALLELISM),
                        ORDERED.holdsWhen(
                                "a lagging instance writes",
                                OrderScenarios::laggingPut,
                                OrderScenarios.laggingCompare("0"),
                                OrderScenarios.laggingCompare("1"),
                                OrderScenarios::writeAfterLaggingPut,
                                OrderScenarios::writeAfterLaggingCompare),
                        ORDERED.holdsWhen("two instances write at once", OrderScenarios::twoCompares)
                                .budget(6)
                                .parallelism(PARALLELISM),
                        StoreWalk.searchFor(ORDERED, StoreWalk.Stage.REPLICATE),
                        OrdinaryWrites.search(REPLICATED, StoreWalk.Stage.REPLICATE))
                .extended(FailedPollScenarios.search(StoreWalk.Stage.REPLICATE)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit().shares(4, ORDERED).shares(3, REPLICATED, DURABLE));
    }
}
