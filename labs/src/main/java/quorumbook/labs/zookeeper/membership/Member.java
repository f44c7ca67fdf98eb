package quorumbook.labs.zookeeper.membership;

import java.util.List;
import java.util.Map;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;

/** One member that runs the learner's program. The scenario and its disturbances both use it, so calls wait for each other. */
final class Member {
    private static final List<String> STATUSES = List.of("warming", "ready", "busy", "draining", "paused");

    private final Case run;
    private final String group;
    private final String name;
    private final Worker worker;
    private final Map<String, String> expected;
    private int statusChanges;

    /** @param expected what the observer must report; this member keeps its own entry current */
    Member(Case run, String group, String name, Map<String, String> expected) {
        this.run = run;
        this.group = group;
        this.name = name;
        this.worker = run.worker(name);
        this.expected = expected;
    }

    String name() {
        return name;
    }

    Worker worker() {
        return worker;
    }

    /** Starts its JVM, so that a disturbance need not hold a reply for that long. */
    void prepare() throws Exception {
        worker.prepare();
    }

    /** Does nothing if it is in the group already. */
    synchronized void join() throws Exception {
        if (expected.putIfAbsent(name, "starting") == null) {
            worker.call(Call.of("join", group, name));
        }
    }

    /** Does nothing if it is not in the group. */
    synchronized void changeStatus() throws Exception {
        String status = STATUSES.get(statusChanges++ % STATUSES.size());
        if (expected.replace(name, status) != null) {
            worker.call(Call.of("setStatus", status));
        }
    }

    /** Does nothing if it is not in the group. */
    synchronized void leave() throws Exception {
        if (expected.remove(name) != null) {
            worker.call(Call.of("leave"));
        }
    }

    void crash() throws Exception {
        expected.remove(name);
        worker.crash();
    }

    /** Runs the action while the member has no session, and cannot open one. */
    void expire(Trial.Action meanwhile) throws Exception {
        String status = expected.remove(name);
        run.during(new Fault.ClientsCut(worker.link()), () -> {
            worker.expireSessions();
            meanwhile.run();
        });
        if (status != null) {
            expected.put(name, status);
            run.step("{0} can reach ZooKeeper again", () -> {}, name);
        }
    }

    /** Returns when the member has had time to join again. */
    void expireBriefly() throws Exception {
        long creates = worker.link().requests(RequestKind.CREATE);
        expire(() -> {});
        run.bench().patience().holds(Polling.SILENCE, () -> worker.link().requests(RequestKind.CREATE) > creates);
        run.settle();
    }

    /** Returns when its clients have reconnected, since the task calls only a connected member. */
    void disconnectBriefly() throws Exception {
        int connections = worker.link().handshakes().size();
        worker.cutOff(() -> {});
        run.bench()
                .patience()
                .quiet(Polling.SILENCE, () -> worker.link().handshakes().size() >= 2 * connections);
        run.pauseForProgram(Idle.MOMENT, "its watchers see the new connection");
    }
}
