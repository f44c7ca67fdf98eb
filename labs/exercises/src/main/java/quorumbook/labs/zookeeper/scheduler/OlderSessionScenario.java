package quorumbook.labs.zookeeper.scheduler;

import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.SlowCreate;
import quorumbook.labs.kit.Worker;

/** The master with the older session joins the election later, so it must wait although its session id is lower. */
final class OlderSessionScenario extends SchedulerScenario {
    OlderSessionScenario(Case run) throws Exception {
        super(run);
    }

    void play() throws Exception {
        join("w1");
        submit();
        Worker active = masters.add();
        SlowCreate.letOvertake(run, firstMaster, active, () -> {
            masters.start(active);
            awaitAssigned(() -> false);
        });
        runAndSettle(() -> masters.start(firstMaster));
        runAndSettle(run::stopDisturbing);
        masters.kill(active);
        submit();
        masters.expectNoChange(firstMaster, 0, active);
    }
}
