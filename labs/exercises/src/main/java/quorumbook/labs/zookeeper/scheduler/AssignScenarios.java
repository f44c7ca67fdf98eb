package quorumbook.labs.zookeeper.scheduler;

import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Polling;

/** The scenarios of the scheduler's first stage: one master assigns tasks to workers, and no worker dies while the master runs. */
final class AssignScenarios extends SchedulerScenario {
    AssignScenarios(Case run) throws Exception {
        super(run);
    }

    void firstTask() throws Exception {
        join("w1");
        masters.start(first);
        then(this::submit);
        expectCommands();
        run.charge(SchedulerAssign.NO_POLLING, () -> Polling.expectWatch(run, first));
    }

    void tasksArrive() throws Exception {
        join("w1");
        masters.start(first);
        then(this::submit);
        run.disturb(first, submission(), joining("w3"));
        then(() -> join("w2"));
        then(this::submit);
        then(run::stopDisturbing);
        then(() -> finish("w1"));
        then(this::submit);
        expectCommands();
    }

    void tasksComeFirst() throws Exception {
        join("w1");
        die("w1");
        submit();
        submit();
        run.disturb(first, submission(), joining("w3"));
        then(() -> masters.start(first));
        then(run::stopDisturbing);
        then(() -> join("w2"));
        then(this::submit);
        expectCommands();
    }

    void nothingChanges() throws Exception {
        startWithBusyWorker();
        Polling.expectNone(run, first);
        then(this::submit);
    }

    void noWorkerComes() throws Exception {
        submit();
        Polling.expectNone(run, masters.start(first));
        then(() -> join("w1"));
    }
}
