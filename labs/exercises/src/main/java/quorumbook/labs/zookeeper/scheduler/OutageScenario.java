package quorumbook.labs.zookeeper.scheduler;

import java.util.stream.Stream;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.Search;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.ZooKeeperFaults;
import quorumbook.labs.zookeeper.scheduler.SchedulerWalk.Stage;

/** The extended check of each stage: a master loses requests or its session, and must keep working or throw without blocking others. */
final class OutageScenario extends SchedulerScenario {
    private final ZooKeeperFaults faults;
    private final Stage stage;

    private OutageScenario(Case run, ZooKeeperFaults faults, Stage stage) throws Exception {
        super(run);
        this.faults = faults;
        this.stage = stage;
    }

    static Search[] searches(Stage stage) {
        Search[] outages = ZooKeeperFaults.searches((run, faults) -> new OutageScenario(run, faults, stage).play());
        if (stage.compareTo(Stage.TAKE_OVER) < 0) {
            return outages;
        }
        // Only the extended check starts two masters at once. In the ordinary check, the first master is active before
        // a second starts.
        Search simultaneousStart = Claim.EXTENDED
                .holdsWhen("two masters start at the same time", run -> new OlderSessionScenario(run).play())
                .independent()
                .addedLater();
        return Stream.concat(Stream.of(simultaneousStart), Stream.of(outages)).toArray(Search[]::new);
    }

    private void play() throws Exception {
        // With two workers, a master that repeats an assignment can choose a different worker the second time.
        join("w1");
        join("w2");
        submit();
        if (stage.compareTo(Stage.TAKE_OVER) < 0) {
            playWithSingleMaster();
        } else {
            standbyThenActive();
        }
        expectCommands();
    }

    private void playWithSingleMaster() throws Exception {
        faults.expose(firstMaster);
        boolean recovered = Recovery.attempt(run, firstMaster, () -> {
            runAndSettle(() -> masters.start(firstMaster));
            runAndSettle(
                    () -> faults.whileIdle(firstMaster, stage == Stage.ASSIGN ? this::submit : this::busyWorkerDies));
            expectWorking();
        });
        if (!recovered) {
            masters.ignoreFailure(firstMaster);
            faults.end();
        }
    }

    /** The master that suffers the faults is the last one alive, so no other master can hide that it has silently stopped. */
    private void standbyThenActive() throws Exception {
        join("w3");
        runAndSettle(() -> masters.start(firstMaster));
        Worker second = masters.add();
        faults.expose(second);
        boolean recovered = Recovery.attempt(run, second, () -> {
            masters.start(second);
            faults.whileIdle(second, () -> {});
            faults.awaitReconnect();
            masters.expectNoFailure();
            masters.kill(firstMaster);
            busyWorkerDies();
            masters.expectNoChange(second, 0, firstMaster);
            runAndSettle(() -> run.step("the session of {0} expires", firstMaster::expireSessions, firstMaster.name()));
            faults.whileIdle(second, () -> {});
            expectWorking();
            masters.expectInElection(second);
        });
        if (!recovered) {
            masters.ignoreFailure(second);
            faults.end();
            if (masters.isRunning(firstMaster)) {
                masters.crash(firstMaster);
            }
            masters.start(masters.add());
            expectWorking();
        }
    }

    private void busyWorkerDies() throws Exception {
        die(Stream.of("w1", "w2").filter(tracker::isBusy).findFirst().orElse("w3"));
    }

    /** The new task is submitted last, because its watch event could make a master catch up on work that it had dropped. */
    private void expectWorking() throws Exception {
        runAndSettle(faults::end);
        expectRecovered();
        runAndSettle(this::submit);
    }
}
