package quorumbook.labs.zookeeper.sessions;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.ZooKeeperFaults;

/**
 * Scenarios that test {@code keepRegistered} with cut connections, expired sessions and lost replies. Each fault is also applied to the
 * session that the program opens after an expiry, because a program may treat that session differently.
 */
final class RegisterScenarios {
    private static final String OTHERS = "other instances have znodes in the folder";

    private RegisterScenarios() {}

    static void start(Case run) throws Exception {
        Registration.observe(run).register();
    }

    /** Cuts the connection. A program may start a timer when it is disconnected, so this case lasts longer than the session timeout. */
    static void cut(Case run) throws Exception {
        Registration program = Registration.observe(run);
        Registration.Entry entry = program.register();
        long startNanos = System.nanoTime();
        program.cut(entry);
        Duration rest = entry.session().timeout().minusNanos(System.nanoTime() - startNanos);
        program.expectUnchanged(entry, Polling.SILENCE.plus(rest.isNegative() ? Duration.ZERO : rest));
    }

    static void expiries(Case run) throws Exception {
        Registration program = Registration.observe(run);
        program.renew(program.renew(program.renew(program.register())));
    }

    static void ordinaryFolder(Case run) throws Exception {
        Registration program = inOrdinaryFolder(run);
        program.renew(program.register());
        program.expectOthersUntouched();
    }

    /** The program has to look for its own znode only after a lost reply. */
    static void lossInOrdinaryFolder(Case run) throws Exception {
        Registration program = inOrdinaryFolder(run);
        boolean hasOthers = run.data().has(OTHERS);
        Disturbance loss = Disturbance.disconnection("the connection is lost, and this reply never arrives", () -> {
            if (hasOthers) {
                program.addOtherLikeOwn();
            }
        });
        run.disturbAlways(program.worker(), loss.on(RequestKind.CREATE).where(request -> !run.wasDisturbed()));
        program.start();
        program.expectAtMostOneEntry();
    }

    private static Registration inOrdinaryFolder(Case run) throws Exception {
        OrdinaryData data = run.data();
        String folder = data.freshZnode("members");
        data.raiseSequence(folder);
        Registration program = Registration.observe(run, folder);
        if (data.has(OTHERS)) {
            // One name is before the program's in any order, and one after it.
            program.addOther("0-0000000000");
            program.addOther("zz-2000000000");
        }
        return program;
    }

    static void expiryAfterCut(Case run) throws Exception {
        Registration program = Registration.observe(run);
        Registration.Entry entry = program.register();
        program.cut(entry);
        program.renew(entry);
    }

    static void cutAfterExpiry(Case run) throws Exception {
        Registration program = Registration.observe(run);
        program.cut(program.renew(program.register()));
    }

    static void earlyExpiry(Case run) throws Exception {
        Registration program = Registration.observe(run);
        program.renewAfterEarlyExpiry(program.register());
    }

    static void lossInFirstSession(Case run) throws Exception {
        Registration program = Registration.observe(run);
        loseCreates(run, program);
        program.start();
        program.expectAtMostOneEntry();
    }

    static void lossInRenewedSession(Case run) throws Exception {
        Registration program = Registration.observe(run);
        Registration.Entry entry = program.register();
        loseCreates(run, program);
        program.expire(entry);
        program.expectAtMostOneEntry();
    }

    /**
     * Tests the program under these faults. Until the faults end, the znode of an old session may exist beside the znode of the new
     * session.
     */
    static void registerUnderFaults(Case run, ZooKeeperFaults faults) throws Exception {
        String folder = run.freshZnode("members");
        Worker program = run.worker("program");
        Callable<Integer> znodes =
                () -> run.bench().zooKeeper().getChildren(folder, false).size();
        Trial.Action awaitZnode = () -> run.await(
                Worker.CALL_TIMEOUT,
                znodes,
                count -> count > 0,
                "there is one znode below the folder",
                "there is none");
        faults.expose(program);
        Recovery.attempt(run, program, () -> {
            program.start(Call.of("keepRegistered", folder));
            awaitZnode.run();
            faults.whileIdle(program, () -> {});
            faults.awaitReconnect();
            awaitZnode.run();
            faults.end();
            awaitZnode.run();
        });
        faults.end();
        run.pauseForProgram(Polling.SILENCE, "a retry creates a second znode");
        List<String> names = run.bench().zooKeeper().getChildren(folder, false).stream()
                .sorted()
                .toList();
        run.expect(
                names.size() <= 1,
                "there is at most one znode at any time",
                "these existed at the same time: {0}",
                names);
    }

    private static void loseCreates(Case run, Registration program) {
        run.disturb(
                program.worker(),
                Disturbance.lostReply().on(RequestKind.CREATE),
                Disturbance.lostRequest().on(RequestKind.CREATE),
                Disturbance.lostReply()
                        .where(request -> !request.is(RequestKind.CREATE))
                        .onlyInRecovery());
    }
}
