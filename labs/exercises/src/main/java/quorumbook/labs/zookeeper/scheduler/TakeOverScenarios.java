package quorumbook.labs.zookeeper.scheduler;

import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;

/** The scenarios of the scheduler's third stage: one of several masters crashes. The first master is active before the second starts. */
final class TakeOverScenarios extends SchedulerScenario {
    private final Worker second;

    TakeOverScenarios(Case run) throws Exception {
        super(run);
        startWithBusyWorker();
        masters.expectInElection(firstMaster);
        this.second = masters.add();
    }

    void standbyWaits() throws Exception {
        runAndSettle(() -> masters.start(second));
        expectWaiting(second);
    }

    void standbyCrashes() throws Exception {
        Worker third = masters.add();
        runAndSettle(() -> masters.start(second));
        runAndSettle(() -> masters.start(third));
        masters.crash(second);
        expectWaiting(third);
    }

    /** Kills the active master first. Otherwise it could do all work before a wrong standby does, and so hide the standby's mistake. */
    private void expectWaiting(Worker standby) throws Exception {
        masters.kill(firstMaster);
        submit();
        die("w1");
        masters.expectNoChange(standby, 0, firstMaster);
        masters.expectNoFailure();
    }

    void crashDuringReassignment() throws Exception {
        runAndSettle(() -> masters.start(second));
        run.disturb(
                firstMaster,
                crashAfterWrite(),
                crashAfterCreate(() -> join("w0")),
                crashAfterCreate(() -> finish("w2")));
        runAndSettle(() -> die("w1"));
        runAndSettle(() -> join("w3"));
        runAndSettle(this::submit);
        expectSuccession();
    }

    void crashWhileStandbyJoins() throws Exception {
        run.disturb(
                second,
                Disturbance.change(
                        "{0} crashes, and its session ends", () -> masters.crash(firstMaster), firstMaster.name()));
        runAndSettle(() -> masters.start(second));
        expectSuccession();
    }

    void nothingChanges() throws Exception {
        Polling.expectNone(run, masters.start(second));
    }

    /** Crashes only at writes, because a crash at a read leaves the same znodes as a crash after the preceding write. */
    private Disturbance crashAfterWrite() {
        return Disturbance.disconnection(
                        "{0} crashes, and its session ends", () -> masters.crash(firstMaster), firstMaster.name())
                .on(RequestKind.WRITE);
    }

    /**
     * Crashes the first master after a create, and runs {@code meanwhile} before its session expires. Without that change, a wrong
     * successor could repeat the same create and get only a harmless NodeExists.
     */
    private Disturbance crashAfterCreate(Trial.Action meanwhile) {
        return Disturbance.disconnection(
                        "this reply to {0} never arrives",
                        () -> {
                            masters.kill(firstMaster);
                            meanwhile.run();
                            run.step("the session of {0} expires", firstMaster::expireSessions, firstMaster.name());
                        },
                        firstMaster.name())
                .on(RequestKind.CREATE);
    }

    private void expectSuccession() throws Exception {
        runAndSettle(run::stopDisturbing);
        if (masters.isRunning(firstMaster)) {
            runAndSettle(() -> masters.crash(firstMaster));
        }
        expectRecovered();
        runAndSettle(this::submit);
        masters.expectInElection(second);
        join("w4");
        runAndSettle(() -> die("w2"));
        expectRecovered();
    }
}
