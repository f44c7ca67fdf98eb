package quorumbook.labs.zookeeper.membership;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import quorumbook.labs.fault.Fault;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.EarlyExpiry;
import quorumbook.labs.kit.Idle;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Recovery;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Walk;
import quorumbook.labs.kit.Worker;

/** One group member that runs the learner's program. Its calls are synchronized, as both the scenario and injected changes make them. */
final class Member {
    private static final List<String> STATUSES = List.of("warming", "ready", "busy", "draining", "paused");

    private final Case run;
    private final String group;
    private final String name;
    private final Worker worker;
    private final Map<String, String> expectedStatuses;
    private int statusChanges;
    private boolean hasJoined;
    private boolean inWalk;

    /**
     * Waits for the end of the action that a walk (a random scenario) has begun, if any. A member has one action at a time, because the
     * task promises that its methods are called only while it is connected.
     */
    private Optional<Trial.Action> awaitPendingAction = Optional.empty();

    /**
     * Creates a member that has not joined yet.
     *
     * @param expectedStatuses the statuses by member name that the monitor must report; this member keeps its own entry current
     */
    Member(Case run, String group, String name, Map<String, String> expectedStatuses) {
        this.run = run;
        this.group = group;
        this.name = name;
        this.worker = run.worker(name);
        this.expectedStatuses = expectedStatuses;
    }

    String name() {
        return name;
    }

    Worker worker() {
        return worker;
    }

    /** Starts the worker's JVM in advance, so that an injected change does not hold back a reply while the JVM starts. */
    void prepare() throws Exception {
        worker.prepare();
    }

    /** Joins the group. Does nothing if the member is in the group already. */
    synchronized void join() throws Exception {
        if (expectedStatuses.putIfAbsent(name, "starting") == null) {
            hasJoined = true;
            call(Call.of("join", group, name));
            if (run.hasFailed(Membership.LISTED)) {
                // LISTED may have failed because of a wrong initial status. Setting a status avoids counting that
                // mistake twice.
                changeStatus();
            }
        }
    }

    /** Joins the group. Returns false if the call threw after a fault, in which case the member is not expected in the group. */
    boolean tryToJoin() throws Exception {
        boolean joined = Recovery.attempt(run, worker, this::join);
        if (!joined) {
            expectedStatuses.remove(name);
        }
        return joined;
    }

    /** Sets the next status. Does nothing if the member is not in the group, or if the claim about status changes has already failed. */
    synchronized void changeStatus() throws Exception {
        setStatus(STATUSES.get(statusChanges++ % STATUSES.size()));
    }

    synchronized void setStatus(String status) throws Exception {
        if (!run.hasFailed(Membership.STATUS_IS_SEEN) && expectedStatuses.replace(name, status) != null) {
            call(Call.of("setStatus", status));
        }
    }

    /** Leaves the group. Does nothing if the member is not in the group, or if the claim about leaving has already failed. */
    synchronized void leave() throws Exception {
        if (!run.hasFailed(Membership.LEAVING_IS_SEEN) && expectedStatuses.remove(name) != null) {
            call(Call.of("leave"));
        }
    }

    /** Calls the program. In a walk the call is only started, because the walk blocks all requests until the action has finished. */
    private void call(Call call) throws Exception {
        if (inWalk) {
            worker.start(call);
            awaitPendingAction = Optional.of(worker::awaitReturn);
        } else {
            worker.call(call);
        }
    }

    void declareActions(Walk walk) {
        inWalk = true;
        Callable<Boolean> isReady = () -> expectedStatuses.containsKey(name) && awaitPendingAction.isEmpty();
        walk.action("{0} joins", this::join, name).when(() -> !hasJoined).weight(2);
        walk.action("{0} changes its status", this::changeStatus, name)
                .when(isReady)
                .weight(6);
        walk.action("the session of {0} expires", this::beginExpiry, name)
                .when(isReady)
                .weight(3);
        walk.action("{0} leaves", this::leave, name).when(isReady);
        walk.action("{0} crashes, and its session ends", this::crash, name).when(isReady);
    }

    private void beginExpiry() throws Exception {
        worker.expireSessions();
        awaitPendingAction = Optional.of(this::awaitNewZnode);
    }

    void finishAction() throws Exception {
        awaitPendingAction.orElse(() -> {}).run();
        awaitPendingAction = Optional.empty();
    }

    /**
     * Waits until the member has a znode in its new session. The monitor's last report cannot show this, since it may be from before the
     * old znode was deleted.
     */
    void awaitNewZnode() throws Exception {
        run.charge(
                Membership.REJOINS,
                () -> run.await(
                        Worker.REACTION_TIMEOUT,
                        () -> EarlyExpiry.isRegistered(run, worker, group),
                        Boolean::booleanValue,
                        "{1} has a znode in its new session",
                        "it has no znode",
                        name));
    }

    void crash() throws Exception {
        expectedStatuses.remove(name);
        worker.crash();
    }

    /** Expires the member's session, and runs {@code meanwhile} while the member cannot open a new session. */
    void expire(Trial.Action meanwhile) throws Exception {
        String status = expectedStatuses.remove(name);
        run.during(new Fault.ClientsCut(worker.link()), () -> {
            worker.expireSessions();
            meanwhile.run();
        });
        if (status != null) {
            expectedStatuses.put(name, status);
            run.step("{0} can reach ZooKeeper again", () -> {}, name);
        }
    }

    /** Expires the member's session, and returns when the member has had time to join again. */
    void expireBriefly() throws Exception {
        long creates = worker.link().requests(RequestKind.CREATE);
        expire(() -> {});
        run.bench().patience().holds(Polling.SILENCE, () -> worker.link().requests(RequestKind.CREATE) > creates);
        run.settle();
    }

    /** Disconnects the member, and waits until it has reconnected. The task promises that it is called only while it is connected. */
    void disconnectBriefly() throws Exception {
        int connections = worker.link().handshakes().size();
        worker.cutOff(() -> {});
        run.bench()
                .patience()
                .quiet(Polling.SILENCE, () -> worker.link().handshakes().size() >= 2 * connections);
        run.pauseForProgram(Idle.MOMENT, "its watchers see the new connection");
    }
}
