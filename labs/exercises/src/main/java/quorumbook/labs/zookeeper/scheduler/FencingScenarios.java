package quorumbook.labs.zookeeper.scheduler;

import quorumbook.labs.cluster.ClusterException;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Worker;

/** Scenarios that pause and replace the first master. Cases share JVMs, so a pause only blocks its traffic, in both directions. */
final class FencingScenarios extends SchedulerScenario {
    /** How the paused master loses its znode in the election. */
    enum Loss {
        DELETION,
        EXPIRY
    }

    private final Loss loss;
    private final Worker second;
    private volatile boolean replaced;
    private volatile int requestsBeforeWaking;

    FencingScenarios(Case run, Loss loss) throws Exception {
        super(run);
        this.loss = loss;
        this.second = masters.add();
    }

    void pauseDuringReassignment() throws Exception {
        startWithBusyWorker();
        runAndSettle(() -> masters.start(second));
        run.disturb(firstMaster, pause());
        die("w1");
        expectFenced();
    }

    void pauseAtTheStart() throws Exception {
        join("w2");
        submit();
        run.disturb(firstMaster, pause().where(request -> masters.hasJoined(firstMaster)));
        masters.start(firstMaster);
        expectFenced();
    }

    void replaceWhileIdle() throws Exception {
        startWithBusyWorker();
        runAndSettle(() -> masters.start(second));
        run.step("{0} pauses", this::replace, firstMaster.name());
        masters.kill(second);
        submit();
        masters.expectNoChange(firstMaster, requestsBeforeWaking, second);
    }

    void standbyLosesItsZnode() throws Exception {
        startWithBusyWorker();
        runAndSettle(() -> masters.start(second));
        removeFromElection(second);
        masters.crash(firstMaster);
        runAndSettle(this::submit);
        masters.expectInElection(second);
    }

    /** Pauses the first master. Its successor is killed before it assigns a task, so that only fencing can reject the late request. */
    private Disturbance pause() {
        return Disturbance.change(
                        "{0} pauses, with its next request on the way",
                        () -> {
                            run.disturbAlways(
                                    second,
                                    Disturbance.disconnection(
                                                    "this request of {0} never arrives",
                                                    () -> masters.kill(second), second.name())
                                            .beforeRequest()
                                            .on(RequestKind.WRITE)
                                            .where(request -> request.path().startsWith(jobs.path(Jobs.ASSIGN, ""))));
                            replace();
                        },
                        firstMaster.name())
                .beforeRequest();
    }

    private void replace() throws Exception {
        replaced = true;
        masters.ignoreFailure(firstMaster);
        firstMaster.link().hold();
        removeFromElection(firstMaster);
        if (run.requests(second).isEmpty()) {
            masters.start(second);
        }
        submit();
        awaitAssigned(() -> !masters.isRunning(second));
        masters.expectInElection(second);
        requestsBeforeWaking = run.requests(firstMaster).size();
        run.step("{0} wakes", this::releaseTraffic, firstMaster.name());
    }

    private void releaseTraffic() {
        try {
            firstMaster.link().pass();
        } catch (ClusterException e) {
            // The link forwards again, but throws because it has delayed nothing: the master's only request is blocked
            // in the disturbance.
        }
    }

    private void removeFromElection(Worker master) throws Exception {
        if (loss == Loss.EXPIRY) {
            run.step("the session of {0} expires", master::expireSessions, master.name());
        } else {
            run.step(
                    "an operator deletes the election znode of {0}",
                    () -> masters.removeFromElection(master), master.name());
        }
    }

    private void expectFenced() throws Exception {
        awaitAssigned(() -> replaced);
        run.stopDisturbing();
        if (!replaced) {
            run.step("{0} pauses", this::replace, firstMaster.name());
        }
        masters.kill(second);
        join("w3");
        submit();
        run.detail(SchedulerFencing.REJOINS, this::awaitWaking);
        masters.expectNoChange(firstMaster, requestsBeforeWaking, second);
        tracker.expectNoViolation();
        run.detail(SchedulerFencing.REJOINS, () -> {
            masters.expectToRun(firstMaster);
            runAndSettle(second::expireSessions);
            masters.expectInElection(firstMaster);
            expectRecovered();
        });
    }

    private void awaitWaking() throws Exception {
        run.await(
                Worker.REACTION_TIMEOUT,
                () -> run.requests(firstMaster).size() > requestsBeforeWaking
                        || firstMaster.failure().isPresent(),
                Boolean::booleanValue,
                "{1} joins the election again",
                "no request of it has reached ZooKeeper since it woke",
                firstMaster.name());
    }
}
