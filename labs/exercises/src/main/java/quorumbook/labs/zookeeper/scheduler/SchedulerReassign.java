package quorumbook.labs.zookeeper.scheduler;

import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;

/** The second stage of the scheduler project: the learner's master reassigns the unfinished tasks of dead workers. */
public final class SchedulerReassign extends Exercise {
    static final Claim MOVED = Claim.of("tasks-move-on", "a dead worker's tasks move on, and its folder is deleted")
            .calling(Stages.SIGNATURE);
    private static final Claim FINISHED = Claim.of(
                    "finished-tasks-stay-finished", "a task can finish at any moment, and does not run again")
            .after(MOVED);
    private static final Claim EARLIER = Stages.earlierPromises(MOVED);

    public SchedulerReassign() {
        super(Stages.define(named("zookeeper/scheduler-reassign"))
                .program(1, MOVED, FINISHED, EARLIER)
                .independentSearches(
                        MOVED.holdsWhen(
                                        "workers die",
                                        run -> new ReassignScenarios(run).workerDies(),
                                        run -> new ReassignScenarios(run).chosenWorkerDies(),
                                        run -> new ReassignScenarios(run).lastWorkerDies())
                                .budget(33),
                        FINISHED.holdsWhen("workers finish tasks", run -> new ReassignScenarios(run).tasksFinish()),
                        Stages.repeatEarlierStages(1, EARLIER),
                        Stages.noPollingSearch(EARLIER),
                        SchedulerWalk.search(MOVED, SchedulerWalk.Stage.REASSIGN))
                .extended(OutageScenario.searches(SchedulerWalk.Stage.REASSIGN)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(4, MOVED, FINISHED)
                .shares(2, EARLIER)
                .onlyIf(
                        "the tasks of a dead worker get another worker",
                        run -> new ReassignScenarios(run).oneWorkerDies(),
                        FINISHED,
                        EARLIER));
    }
}
