package quorumbook.labs.zookeeper.scheduler;

import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;

/** The second stage of the scheduler project: the learner's master reassigns the unfinished tasks of dead workers. */
public final class SchedulerReassign extends Exercise {
    static final Claim TASKS_REASSIGNED = Claim.of(
                    "tasks-move-on", "a dead worker's tasks move on, and its folder is deleted")
            .calling(Stages.SIGNATURE);
    private static final Claim FINISHED_TASKS_STAY_FINISHED = Claim.of(
                    "finished-tasks-stay-finished", "a task can finish at any moment, and does not run again")
            .after(TASKS_REASSIGNED);
    private static final Claim EARLIER_STAGES_HOLD = Stages.earlierStagesClaim(TASKS_REASSIGNED);

    public SchedulerReassign() {
        super(Stages.define(named("zookeeper/scheduler-reassign"))
                .program(1, TASKS_REASSIGNED, FINISHED_TASKS_STAY_FINISHED, EARLIER_STAGES_HOLD)
                .independentSearches(
                        TASKS_REASSIGNED
                                .holdsWhen(
                                        "workers die",
                                        run -> new ReassignScenarios(run).workerDies(),
                                        run -> new ReassignScenarios(run).chosenWorkerDies(),
                                        run -> new ReassignScenarios(run).lastWorkerDies())
                                .budget(33),
                        FINISHED_TASKS_STAY_FINISHED.holdsWhen(
                                "workers finish tasks", run -> new ReassignScenarios(run).tasksFinish()),
                        Stages.repeatEarlierStages(1, EARLIER_STAGES_HOLD),
                        Stages.noPollingSearch(EARLIER_STAGES_HOLD),
                        SchedulerWalk.search(TASKS_REASSIGNED, SchedulerWalk.Stage.REASSIGN),
                        OrdinaryJobsScenario.search(TASKS_REASSIGNED, SchedulerWalk.Stage.REASSIGN))
                .extended(OutageScenario.searches(SchedulerWalk.Stage.REASSIGN)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, TASKS_REASSIGNED, FINISHED_TASKS_STAY_FINISHED)
                .shares(2, EARLIER_STAGES_HOLD)
                .onlyIf(
                        "the tasks of a dead worker get another worker",
                        run -> new ReassignScenarios(run).oneWorkerDies(),
                        FINISHED_TASKS_STAY_FINISHED,
                        EARLIER_STAGES_HOLD));
    }
}
