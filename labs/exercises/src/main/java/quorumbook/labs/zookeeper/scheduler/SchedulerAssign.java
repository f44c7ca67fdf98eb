package quorumbook.labs.zookeeper.scheduler;

import java.util.Optional;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.PartialCredit;

/** The first stage of the scheduler project: the learner's master assigns each task to one live worker. */
public final class SchedulerAssign extends Exercise {
    static final Claim ASSIGNED = Claim.of("each-task-gets-one-worker", "each submitted task goes to one live worker")
            .calling(Stages.SIGNATURE);
    private static final Claim EARLY_TASKS_ASSIGNED = Claim.of(
                    "early-tasks-are-assigned", "a task that came before any worker or master is assigned too")
            .after(ASSIGNED);
    static final Claim NO_POLLING = Claim.of("master-does-not-poll", "the master waits for watches and does not poll");

    public SchedulerAssign() {
        super(Stages.define(named("zookeeper/scheduler-assign"))
                .program(1, ASSIGNED, EARLY_TASKS_ASSIGNED, NO_POLLING)
                .independentSearches(
                        ASSIGNED.holdsWhen(
                                        "clients submit tasks",
                                        run -> new AssignScenarios(run).firstTask(),
                                        run -> new AssignScenarios(run).tasksArrive())
                                .budget(18),
                        EARLY_TASKS_ASSIGNED
                                .holdsWhen(
                                        "the tasks are there first", run -> new AssignScenarios(run).tasksComeFirst())
                                .budget(15),
                        Stages.noPollingSearch(NO_POLLING),
                        SchedulerWalk.search(ASSIGNED, SchedulerWalk.Stage.ASSIGN),
                        OrdinaryJobsScenario.search(ASSIGNED, SchedulerWalk.Stage.ASSIGN))
                .extended(OutageScenario.searches(SchedulerWalk.Stage.ASSIGN)));
    }

    @Override
    protected Optional<PartialCredit> partialCredit() {
        return Optional.of(new PartialCredit()
                .shares(5, ASSIGNED)
                .shares(3, EARLY_TASKS_ASSIGNED)
                .shares(2, NO_POLLING));
    }
}
