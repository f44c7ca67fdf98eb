package quorumbook.labs.zookeeper.scheduler;

import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;

/** The scenarios of the scheduler's second stage. There is one master, and workers die or finish tasks between the master's requests. */
final class ReassignScenarios extends SchedulerScenario {
    ReassignScenarios(Case run) throws Exception {
        super(run);
        startWithBusyWorker();
    }

    void oneWorkerDies() throws Exception {
        runAndSettle(() -> die("w1"));
    }

    void workerDies() throws Exception {
        run.disturb(firstMaster, joining("w3").on(RequestKind.GET_CHILDREN), replacement("w2", "w4"));
        runAndSettle(() -> die("w1"));
        end();
    }

    void chosenWorkerDies() throws Exception {
        runAndSettle(() -> die("w2"));
        run.disturb(firstMaster, replacement("w1", "w3"));
        runAndSettle(this::submit);
        end();
    }

    void lastWorkerDies() throws Exception {
        runAndSettle(() -> die("w2"));
        runAndSettle(() -> die("w1"));
        runAndSettle(() -> join("w3"));
        runAndSettle(this::submit);
        end();
    }

    void tasksFinish() throws Exception {
        run.disturb(
                firstMaster,
                Disturbance.change("worker {0} finishes its oldest task", () -> jobs.finishTask("w1"), "w1"),
                Disturbance.change(
                        "worker {0} finishes its oldest task, and dies",
                        () -> {
                            jobs.finishTask("w1");
                            jobs.killWorker("w1");
                        },
                        "w1"));
        runAndSettle(this::submit);
        end();
    }

    private Disturbance replacement(String old, String next) {
        return Disturbance.change(
                "worker {0} dies, and worker {1} joins",
                () -> {
                    jobs.killWorker(old);
                    jobs.addWorker(next);
                },
                old,
                next);
    }

    private void end() throws Exception {
        runAndSettle(run::stopDisturbing);
        expectRecovered();
    }
}
