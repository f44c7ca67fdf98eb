package quorumbook.labs.kafka.store;

import static quorumbook.labs.kafka.store.StoreProject.INSTANCES;
import static quorumbook.labs.kafka.store.StoreProject.PARALLELISM;

import java.util.Optional;
import quorumbook.labs.cluster.Capability;
import quorumbook.labs.cluster.KRaft;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Replication;

/** The third stage of the key-value store exercise: a repeated call takes effect once, and a crash of the leader loses no write. */
public final class StoreRetries extends Exercise {
    private static final Claim TAKES_EFFECT_ONCE = Claim.of(
                    "repeated-call-takes-effect-once", "a repeated call takes effect once, and has the same result")
            .calling(StoreProject.METHODS);
    private static final Claim EARLIER_STAGES_HOLD = Claim.of(
                    "earlier-promises-hold", "the store keeps its earlier promises")
            .after(TAKES_EFFECT_ONCE);
    private static final Claim DURABLE = Claim.of(
                    "writes-survive-the-leader", "no write that has returned is lost when the leading broker dies")
            .after(TAKES_EFFECT_ONCE);

    public StoreRetries() {
        super(StoreProject.stage(named("kafka/store-retries"))
                .on(KRaft.separate(3, 1).with(Replication.SETTINGS), Capability.KILL, Capability.PAUSE)
                .program(INSTANCES, TAKES_EFFECT_ONCE, EARLIER_STAGES_HOLD, DURABLE)
                .independentSearches(
                        TAKES_EFFECT_ONCE.holdsWhen(
                                "a client repeats a call that has returned", RetryScenarios::lostAnswers),
                        TAKES_EFFECT_ONCE
                                .holdsWhen(
                                        "a client gives up on an instance",
                                        RetryScenarios::killedInCompare,
                                        RetryScenarios::slowFirstAttempt)
                                .budget(9)
                                .parallelism(PARALLELISM),
                        EARLIER_STAGES_HOLD.holdsWhen(
                                "cases of the earlier stages run",
                                OrderScenarios::oneCallAtATime,
                                ReadScenarios::laggingGet),
                        DURABLE.holdsWhen("the leading broker dies", RetryScenarios::leaderDies)
                                .parallelism(1),
                        StoreWalk.searchFor(TAKES_EFFECT_ONCE, StoreWalk.Stage.RETRIES),
                        OrdinaryWrites.search(EARLIER_STAGES_HOLD, StoreWalk.Stage.RETRIES))
                .extended(FailedPollScenarios.search(StoreWalk.Stage.RETRIES)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(5, TAKES_EFFECT_ONCE)
                .shares(3, DURABLE)
                .shares(2, EARLIER_STAGES_HOLD)
                .onlyIf("a repeated put takes effect once", RetryScenarios::repeatedPut, EARLIER_STAGES_HOLD, DURABLE));
    }
}
