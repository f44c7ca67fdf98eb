package quorumbook.labs.zookeeper.scheduler;

import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;
import quorumbook.labs.kit.Search;
import quorumbook.labs.zookeeper.scheduler.FencingScenarios.Loss;

/**
 * The last stage of the scheduler project: the learner's master uses fencing, so that ZooKeeper refuses its writes after it was replaced.
 */
public final class SchedulerFencing extends Exercise {
    private static final Claim FENCED = Claim.of(
                    "replaced-master-changes-nothing", "a master that was paused and replaced changes nothing")
            .calling(Stages.SIGNATURE);
    static final Claim REJOINS =
            Claim.of("replaced-master-rejoins", "a master that lost its place in the election can take over again");
    private static final Claim EARLIER_STAGES_HOLD = Stages.earlierStagesClaim(FENCED);

    public SchedulerFencing() {
        super(Stages.define(named("zookeeper/scheduler-fencing"))
                .program(2, FENCED, REJOINS, EARLIER_STAGES_HOLD)
                .independentSearches(
                        pauseSearch("an operator replaces a paused master", Loss.DELETION)
                                .budget(24),
                        pauseSearch("the session of a paused master expires", Loss.EXPIRY)
                                .budget(12),
                        REJOINS.holdsWhen(
                                "the session of a standby expires",
                                run -> new FencingScenarios(run, Loss.EXPIRY).standbyLosesItsZnode()),
                        Stages.repeatEarlierStages(3, EARLIER_STAGES_HOLD),
                        Stages.noPollingSearch(EARLIER_STAGES_HOLD, run -> new TakeOverScenarios(run).nothingChanges()),
                        SchedulerWalk.search(EARLIER_STAGES_HOLD, SchedulerWalk.Stage.FENCING),
                        OrdinaryJobsScenario.search(EARLIER_STAGES_HOLD, SchedulerWalk.Stage.FENCING))
                .extended(OutageScenario.searches(SchedulerWalk.Stage.FENCING)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(5, FENCED)
                .shares(3, REJOINS)
                .shares(2, EARLIER_STAGES_HOLD)
                .onlyIf(
                        "a master that was replaced while it was idle changes nothing",
                        run -> new FencingScenarios(run, Loss.DELETION).replaceWhileIdle(),
                        REJOINS,
                        EARLIER_STAGES_HOLD));
    }

    private static Search pauseSearch(String phase, Loss loss) {
        return FENCED.holdsWhen(
                        phase,
                        run -> new FencingScenarios(run, loss).pauseDuringReassignment(),
                        run -> new FencingScenarios(run, loss).pauseAtTheStart())
                .alsoTests(REJOINS);
    }
}
