package quorumbook.labs.zookeeper.scheduler;

import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;

/** The third stage of the scheduler project: a standby master continues the work of a master that has crashed. */
public final class SchedulerTakeOver extends Exercise {
    private static final Claim ONE_ACTIVE = Claim.of(
                    "one-master-is-active", "one master is elected, and the others change nothing")
            .calling(Stages.SIGNATURE);
    private static final Claim TAKES_OVER = Claim.of(
                    "standby-takes-over", "a standby finishes what a crashed master left half done")
            .after(ONE_ACTIVE);
    private static final Claim EARLIER_STAGES_HOLD = Stages.earlierStagesClaim(ONE_ACTIVE);

    public SchedulerTakeOver() {
        super(Stages.define(named("zookeeper/scheduler-take-over"))
                .program(3, ONE_ACTIVE, TAKES_OVER, EARLIER_STAGES_HOLD)
                .independentSearches(
                        ONE_ACTIVE.holdsWhen(
                                "several masters run",
                                run -> new TakeOverScenarios(run).standbyWaits(),
                                run -> new TakeOverScenarios(run).standbyCrashes()),
                        TAKES_OVER
                                .holdsWhen(
                                        "the active master crashes",
                                        run -> new TakeOverScenarios(run).crashDuringReassignment(),
                                        run -> new TakeOverScenarios(run).crashWhileStandbyJoins())
                                .budget(33),
                        Stages.repeatEarlierStages(2, EARLIER_STAGES_HOLD),
                        Stages.noPollingSearch(EARLIER_STAGES_HOLD, run -> new TakeOverScenarios(run).nothingChanges()),
                        SchedulerWalk.search(TAKES_OVER, SchedulerWalk.Stage.TAKE_OVER)
                                .keep(19),
                        OrdinaryJobsScenario.search(EARLIER_STAGES_HOLD, SchedulerWalk.Stage.TAKE_OVER))
                .extended(OutageScenario.searches(SchedulerWalk.Stage.TAKE_OVER)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, ONE_ACTIVE, TAKES_OVER)
                .shares(2, EARLIER_STAGES_HOLD)
                .onlyIf(
                        "the active master owns an ephemeral child of election",
                        TakeOverScenarios::new,
                        TAKES_OVER,
                        EARLIER_STAGES_HOLD));
    }
}
