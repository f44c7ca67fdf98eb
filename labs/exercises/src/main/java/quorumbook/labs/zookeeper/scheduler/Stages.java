package quorumbook.labs.zookeeper.scheduler;

import java.util.List;
import java.util.stream.Stream;
import quorumbook.labs.cluster.Ensemble;
import quorumbook.labs.cluster.ServerSettings;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Exercise;
import quorumbook.labs.kit.Project;
import quorumbook.labs.kit.Search;

/** The definitions that the four stages of the scheduler project share. */
final class Stages {
    static final String ROOT = "jobs";
    static final String SIGNATURE = "runMaster(String root)";

    static final Project PROJECT = ManualJobs.addActions(Project.of(
                    "zookeeper/scheduler", "assign", "reassign", "take-over", "fencing")
            .promise(
                    "assign",
                    "each task runs on one worker",
                    "Your master assigned a task that another worker was running.")
            .promise(
                    "assign",
                    "an assignment has the name of its task",
                    "Your master assigned a task that does not exist.")
            .promise(
                    "assign",
                    "the assignment of {0} holds its command \"{1}\"",
                    "Your master did not copy a task's command into its assignment.")
            .promise(
                    "assign",
                    "a master only reads tasks, workers and done",
                    "Your master changed a znode that it may only read.")
            .promise(
                    "assign",
                    "your program sends no requests",
                    "Your code kept sending requests while nothing changed.")
            .promise(
                    "reassign",
                    "the folders of dead workers are deleted",
                    "Your master did not delete the folder of a dead worker.")
            .promise(
                    "reassign", "no finished task runs again", "Your master assigned a task that was already finished.")
            .promise(
                    "reassign",
                    "a live worker keeps its folder and its tasks",
                    "Your master deleted the folder or a task of a live worker.")
            .promise(
                    "take-over",
                    "the active master owns an ephemeral child of election",
                    "A master assigned tasks without an ephemeral znode in election.")
            .promise(
                    "take-over",
                    "a master deletes only its own znode in election",
                    "A master deleted the active master's znode in election.")
            .copies((system, name) -> runMaster(system.given(ROOT))));

    /** A killed or paused master must keep its session until the trial expires that session, whichever timeout the master requested. */
    private static final ServerSettings SETTINGS = ServerSettings.DEFAULT.with("minSessionTimeout", "10000");

    /** For each stage, the scenarios that later stages repeat. The random walks cover the other scenarios. */
    private static final List<List<Search.Scenario>> REPEATED_SCENARIOS = List.of(
            List.of(run -> new AssignScenarios(run).tasksComeFirst()),
            List.of(
                    run -> new ReassignScenarios(run).lastWorkerDies(),
                    run -> new ReassignScenarios(run).tasksFinish()),
            List.of(run -> new TakeOverScenarios(run).standbyWaits()));

    private Stages() {}

    static Call runMaster(String root) {
        return Call.of("runMaster", root);
    }

    static Exercise.Builder define(Exercise.Builder stage) {
        return stage.stageOf(PROJECT)
                .onFailure(
                        OrdinaryJobsScenario.WITHIN_LIMIT, "A request or reply of your code exceeded the size limit.")
                .onFailure(
                        "each unfinished task is assigned to a live worker",
                        "Your master left a task without a live worker.")
                .onFailure(
                        "only the active master changes anything outside election",
                        "A master changed a znode while another master was active.")
                .onFailure(
                        "{1} joins the election again", "A master that lost its place did not join the election again.")
                .on(Ensemble.standalone().with(SETTINGS))
                .given(draw -> draw.word(ROOT, "/jobs-"))
                .znode("$" + ROOT, "")
                .setUp(bench -> new Jobs(bench, bench.given().value(ROOT)).createLayout());
    }

    /** Depends on {@code added}, the stage's new claim, so that the solution of the previous stage earns no points. */
    static Claim earlierStagesClaim(Claim added) {
        return Claim.of("earlier-promises-hold", "the promises of the earlier stages still hold")
                .after(added);
    }

    static Search repeatEarlierStages(int stages, Claim claim) {
        return claim.holdsWhen(
                        "cases of the earlier stages run again",
                        REPEATED_SCENARIOS.stream()
                                .limit(stages)
                                .flatMap(List::stream)
                                .toArray(Search.Scenario[]::new))
                .budget(9);
    }

    static Search noPollingSearch(Claim claim, Search.Scenario... more) {
        Stream<Search.Scenario> oneMaster = Stream.of(
                run -> new AssignScenarios(run).nothingChanges(), run -> new AssignScenarios(run).noWorkerComes());
        return claim.holdsWhen(
                        "nothing changes",
                        Stream.concat(oneMaster, Stream.of(more)).toArray(Search.Scenario[]::new))
                .startedEarly();
    }
}
