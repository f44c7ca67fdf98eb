package quorumbook.labs.zookeeper.scheduler;

import java.util.Collections;
import java.util.List;
import quorumbook.labs.fault.ClientLink;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.OrdinaryData;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.zookeeper.scheduler.SchedulerWalk.Stage;

/** Workers with varied names run tasks with varied commands. Later stages add deaths and a takeover. */
final class OrdinaryJobsScenario extends SchedulerScenario {
    static final String WITHIN_LIMIT = "no request or reply has more than {0} bytes";

    /** The default of jute.maxbuffer. */
    private static final int MAX_PACKET_BYTES = 0xfffff;

    /** More than a master would take in one batch. */
    private static final int MANY_TASKS = 110;

    private OrdinaryJobsScenario(Case run) throws Exception {
        super(run, run.data().freshZnode(Stages.ROOT));
    }

    static Search search(Claim claim, Stage stage) {
        return claim.holdsForOrdinaryData(
                "the data is varied",
                run -> new OrdinaryJobsScenario(run).play(stage),
                run -> new OrdinaryJobsScenario(run).largeCommands(stage));
    }

    /** A scenario of its own, because a server keeps large writes in its small heap, and shrinking repeats a scenario many times. */
    private void largeCommands(Stage stage) throws Exception {
        int length = run.data().has("the commands of one worker have more than 1 MB together") ? 360_000 : 1;
        join("w1");
        submitEach(Collections.nCopies(3, "x".repeat(length)));
        masters.start(firstMaster);
        awaitAssignedWithinLimit();
        if (stage != Stage.ASSIGN) {
            join("w2");
            die("w1");
            awaitAssignedWithinLimit();
        }
    }

    /** The server closes the connection of a request that is too large, which would otherwise look like a fault of the machine. */
    private void awaitAssignedWithinLimit() throws Exception {
        ClientLink link = firstMaster.link();
        run.bench().patience().holds(Worker.REACTION_TIMEOUT, () -> {
            tracker.catchUp();
            return tracker.waitingTasks().isEmpty() || link.longestPacket() > MAX_PACKET_BYTES;
        });
        run.expect(
                link.longestPacket() <= MAX_PACKET_BYTES,
                WITHIN_LIMIT,
                "one had {1} bytes, which ends the connection each time",
                MAX_PACKET_BYTES,
                link.longestPacket());
        runAndSettle(() -> {});
    }

    private void play(Stage stage) throws Exception {
        OrdinaryData data = run.data();
        data.raiseSequence(jobs.path(Jobs.ELECTION));
        List<String> workers = data.names();
        // The first worker is alone at first, so it gets these tasks whichever way the master chooses.
        join(workers.get(0));
        if (data.has("more than 100 tasks wait")) {
            for (int task = 0; task < MANY_TASKS; task++) {
                jobs.submit();
            }
        }
        submitEach(data.values());
        runAndSettle(() -> masters.start(firstMaster));
        expectCommands();
        for (String worker : workers.subList(1, workers.size())) {
            join(worker);
        }
        runAndSettle(() -> finish(workers.get(0)));
        runAndSettle(() -> submitEach(data.values()));
        expectCommands();
        if (stage == Stage.ASSIGN) {
            return;
        }
        if (stage != Stage.REASSIGN) {
            Worker standby = masters.add();
            runAndSettle(() -> masters.start(standby));
            runAndSettle(() -> masters.crash(firstMaster));
        }
        for (String worker : workers.subList(0, Math.min(2, workers.size() - 1))) {
            runAndSettle(() -> die(worker));
            expectRecovered();
        }
    }

    private void submitEach(List<String> commands) throws Exception {
        for (String command : commands) {
            run.step("a client submits the command {0}", () -> jobs.submit(command), OrdinaryData.quoted(command));
        }
    }
}
