package quorumbook.labs.kafka.store;

import static quorumbook.labs.kafka.store.StoreProject.INSTANCES;
import static quorumbook.labs.kafka.store.StoreProject.PARALLELISM;

import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Topics;

/** The last stage of the key-value store exercise: instances save snapshots and delete the start of the log. */
public final class StoreSnapshots extends Exercise {
    private static final Claim RESTARTS = Claim.of(
                    "restarts-from-a-snapshot", "snapshot shortens the log, and a new instance still has every write")
            .calling(StoreProject.METHODS + ", snapshot()");
    private static final Claim LOSES_NO_WRITE = Claim.of(
                    "snapshot-loses-nothing", "no write is lost, whatever happens during a snapshot")
            .after(RESTARTS);
    private static final Claim RECOVERS = Claim.of(
                    "lagging-copy-recovers", "an instance recovers when records that it has not read are deleted")
            .after(RESTARTS);
    private static final Claim EARLIER_STAGES_HOLD = Claim.of(
                    "earlier-promises-hold", "the store keeps its earlier promises")
            .after(RESTARTS);

    public StoreSnapshots() {
        super(StoreProject.stage(named("kafka/store-snapshots"))
                .on(Topics.ONE_BROKER)
                .program(INSTANCES, RESTARTS, LOSES_NO_WRITE, RECOVERS, EARLIER_STAGES_HOLD)
                .independentSearches(
                        RESTARTS.holdsWhen(
                                "an instance takes a snapshot and is replaced", SnapshotScenarios::twoRestarts),
                        LOSES_NO_WRITE
                                .holdsWhen(
                                        "an instance is killed during a snapshot", SnapshotScenarios::killedInSnapshot)
                                .budget(15)
                                .parallelism(PARALLELISM),
                        LOSES_NO_WRITE
                                .holdsWhen(
                                        "another instance works during a snapshot",
                                        SnapshotScenarios::writeDuringSnapshot,
                                        SnapshotScenarios::twoSnapshots,
                                        SnapshotScenarios::snapshotOfALaggingInstance)
                                .budget(18)
                                .parallelism(PARALLELISM),
                        RECOVERS.holdsWhen(
                                "records are deleted before an instance has read them",
                                SnapshotScenarios::deletedBeforeItWasRead,
                                SnapshotScenarios::deletedDuringACall,
                                SnapshotScenarios::deletedDuringAStart),
                        EARLIER_STAGES_HOLD.holdsWhen(
                                "a call is repeated after a snapshot", SnapshotScenarios::repeatAfterRestart),
                        EARLIER_STAGES_HOLD
                                .holdsWhen(
                                        "cases of the earlier stages run",
                                        OrderScenarios::oneCallAtATime,
                                        ReadScenarios::laggingGet,
                                        RetryScenarios::slowFirstAttempt)
                                .budget(3)
                                .parallelism(PARALLELISM),
                        StoreWalk.searchFor(EARLIER_STAGES_HOLD, StoreWalk.Stage.SNAPSHOTS),
                        OrdinaryWrites.search(EARLIER_STAGES_HOLD, StoreWalk.Stage.SNAPSHOTS))
                .extended(FailedPollScenarios.search(StoreWalk.Stage.SNAPSHOTS)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(3, RESTARTS, LOSES_NO_WRITE)
                .shares(2, RECOVERS, EARLIER_STAGES_HOLD)
                .onlyIf(
                        "snapshot shortens the log",
                        SnapshotScenarios::oneSnapshot,
                        LOSES_NO_WRITE,
                        RECOVERS,
                        EARLIER_STAGES_HOLD));
    }
}
