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
        masters.start(firstMaster);
        runAndSettle(this::submit);
        expectCommands();
        run.charge(SchedulerAssign.NO_POLLING, () -> Polling.expectWatch(run, firstMaster));
    }

    void tasksArrive() throws Exception {
        join("w1");
        masters.start(firstMaster);
        runAndSettle(this::submit);
        run.disturb(firstMaster, submission(), joining("w3"));
        runAndSettle(() -> join("w2"));
        runAndSettle(this::submit);
        runAndSettle(run::stopDisturbing);
        runAndSettle(() -> finish("w1"));
        runAndSettle(this::submit);
        expectCommands();
    }

    void tasksComeFirst() throws Exception {
        join("w1");
        die("w1");
        submit();
        submit();
        run.disturb(firstMaster, submission(), joining("w3"));
        runAndSettle(() -> masters.start(firstMaster));
        runAndSettle(run::stopDisturbing);
        runAndSettle(() -> join("w2"));
        runAndSettle(this::submit);
        expectCommands();
    }

    void nothingChanges() throws Exception {
        startWithBusyWorker();
        Polling.expectNone(run, firstMaster);
        runAndSettle(this::submit);
    }

    void noWorkerComes() throws Exception {
        submit();
        Polling.expectNone(run, masters.start(firstMaster));
        runAndSettle(() -> join("w1"));
    }
}
