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
        then(() -> die("w1"));
    }

    void workerDies() throws Exception {
        run.disturb(first, joining("w3").on(RequestKind.GET_CHILDREN), replacement("w2", "w4"));
        then(() -> die("w1"));
        end();
    }

    void chosenWorkerDies() throws Exception {
        then(() -> die("w2"));
        run.disturb(first, replacement("w1", "w3"));
        then(this::submit);
        end();
    }

    void lastWorkerDies() throws Exception {
        then(() -> die("w2"));
        then(() -> die("w1"));
        then(() -> join("w3"));
        then(this::submit);
        end();
    }

    void tasksFinish() throws Exception {
        run.disturb(
                first,
                Disturbance.change("worker {0} finishes its oldest task", () -> jobs.finishTask("w1"), "w1"),
                Disturbance.change(
                        "worker {0} finishes its oldest task, and dies",
                        () -> {
                            jobs.finishTask("w1");
                            jobs.killWorker("w1");
                        },
                        "w1"));
        then(this::submit);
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
        then(run::stopDisturbing);
        expectRecovered();
    }
}
