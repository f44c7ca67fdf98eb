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
        masters.expectInElection(first);
        this.second = masters.add();
    }

    void standbyWaits() throws Exception {
        then(() -> masters.start(second));
        expectWaiting(second);
    }

    void standbyCrashes() throws Exception {
        Worker third = masters.add();
        then(() -> masters.start(second));
        then(() -> masters.start(third));
        masters.crash(second);
        expectWaiting(third);
    }

    /** Kills the active master first. Otherwise it could do all work before a wrong standby does, and so hide the standby's mistake. */
    private void expectWaiting(Worker standby) throws Exception {
        masters.kill(first);
        submit();
        die("w1");
        masters.expectNoChange(standby, 0, first);
        masters.expectNoFailure();
    }

    void crashAtWork() throws Exception {
        then(() -> masters.start(second));
        run.disturb(first, crashAfterWrite(), crashAfterCreate(() -> join("w0")), crashAfterCreate(() -> finish("w2")));
        then(() -> die("w1"));
        then(() -> join("w3"));
        then(this::submit);
        expectSuccession();
    }

    void crashWhileStandbyJoins() throws Exception {
        run.disturb(
                second,
                Disturbance.change("{0} crashes, and its session ends", () -> masters.crash(first), first.name()));
        then(() -> masters.start(second));
        expectSuccession();
    }

    void nothingChanges() throws Exception {
        Polling.expectNone(run, masters.start(second));
    }

    /** Crashes only at writes, because a crash at a read leaves the same znodes as a crash after the preceding write. */
    private Disturbance crashAfterWrite() {
        return Disturbance.disconnection("{0} crashes, and its session ends", () -> masters.crash(first), first.name())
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
                            masters.kill(first);
                            meanwhile.run();
                            run.step("the session of {0} expires", first::expireSessions, first.name());
                        },
                        first.name())
                .on(RequestKind.CREATE);
    }

    private void expectSuccession() throws Exception {
        then(run::stopDisturbing);
        if (masters.isRunning(first)) {
            then(() -> masters.crash(first));
        }
        expectRecovered();
        then(this::submit);
        masters.expectInElection(second);
        join("w4");
        then(() -> die("w2"));
        expectRecovered();
    }
}
