package quorumbook.labs.zookeeper.scheduler;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;

/** The steps, disturbances and expectations for the scenarios of the scheduler project, whose master assigns tasks to workers. */
abstract class SchedulerScenario {
    final Case run;
    final Jobs jobs;
    final TaskTracker tracker;
    final Masters masters;
    final Worker firstMaster;

    SchedulerScenario(Case run) throws Exception {
        this(run, run.freshZnode(Stages.ROOT));
    }

    SchedulerScenario(Case run, String root) throws Exception {
        this.run = run;
        this.jobs = new Jobs(run.bench(), root);
        jobs.createLayout();
        this.tracker = TaskTracker.start(run, jobs);
        this.masters = new Masters(run, jobs);
        this.firstMaster = masters.add();
    }

    /** Starts the first master. Afterwards worker w1 runs two tasks and w2 has no task, whichever way the master chooses workers. */
    final void startWithBusyWorker() throws Exception {
        join("w1");
        submit();
        submit();
        runAndSettle(() -> masters.start(firstMaster));
        runAndSettle(() -> join("w2"));
    }

    final void submit() throws Exception {
        run.step("a client submits a task", jobs::submit);
    }

    final void join(String worker) throws Exception {
        run.step("worker {0} joins", () -> jobs.addWorker(worker), worker);
    }

    final void die(String worker) throws Exception {
        run.step("worker {0} dies", () -> jobs.killWorker(worker), worker);
    }

    final void finish(String worker) throws Exception {
        run.step("worker {0} finishes its oldest task", () -> jobs.finishTask(worker), worker);
    }

    final Disturbance submission() {
        return Disturbance.change("a client submits a task", jobs::submit);
    }

    final Disturbance joining(String worker) {
        return Disturbance.change("worker {0} joins", () -> jobs.addWorker(worker), worker);
    }

    /**
     * Runs the action, and waits until all tasks are assigned and the masters are idle. Without this wait, the next action could wake a
     * master that has missed a watch event, and so hide that mistake.
     */
    final void runAndSettle(Trial.Action action) throws Exception {
        action.run();
        do {
            awaitAssigned(() -> false);
            run.settle();
            expectNoMistake();
        } while (!tracker.waitingTasks().isEmpty());
    }

    final void awaitAssigned(Callable<Boolean> mayStayUnassigned) throws Exception {
        awaitEmpty(
                () -> mayStayUnassigned.call() ? List.of() : tracker.waitingTasks(),
                "each unfinished task is assigned to a live worker",
                "no live worker has {0}");
    }

    /**
     * Expects that the folders of dead workers are deleted, which the task requires from the second stage on, and that each assignment
     * holds its task's command. Call it only while a worker is alive, because a master may reassign tasks before it deletes a folder.
     */
    final void expectRecovered() throws Exception {
        if (!run.hasFailed(SchedulerReassign.TASKS_REASSIGNED)) {
            awaitEmpty(
                    tracker::foldersOfDeadWorkers, "the folders of dead workers are deleted", "assign still has {0}");
        }
        expectCommands();
    }

    final void expectCommands() throws Exception {
        Map<String, String> commands = jobs.commands();
        List<String> assignments = commands.keySet().stream()
                .flatMap(task -> tracker.workerOf(task).map(worker -> jobs.path(Jobs.ASSIGN, worker, task)).stream())
                .toList();
        jobs.read(assignments).forEach((path, znode) -> {
            String task = path.substring(path.lastIndexOf('/') + 1);
            String command = Objects.requireNonNull(commands.get(task));
            String data = znode.getData() == null ? "" : new String(znode.getData(), UTF_8);
            run.expect(
                    data.equals(command) || run.hasFailed(SchedulerAssign.ASSIGNED),
                    "the assignment of {0} holds its command \"{1}\"",
                    "it holds \"{2}\"",
                    task,
                    command,
                    data);
        });
        expectNoMistake();
    }

    private void awaitEmpty(Callable<List<String>> names, String expected, String actual) throws Exception {
        run.await(
                Worker.REACTION_TIMEOUT,
                () -> {
                    tracker.catchUp();
                    return names.call();
                },
                left -> left.isEmpty() || tracker.sawViolation() || masters.hasFailure(),
                expected,
                actual);
        expectNoMistake();
    }

    private void expectNoMistake() throws InterruptedException {
        tracker.expectNoViolation();
        masters.expectNoFailure();
    }
}
