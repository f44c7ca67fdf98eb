package quorumbook.labs.zookeeper.lock;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import quorumbook.labs.fault.Handshake;
import quorumbook.labs.fault.RequestKind;
import quorumbook.labs.history.Event;
import quorumbook.labs.kit.Call;
import quorumbook.labs.kit.Case;
import quorumbook.labs.kit.Claim;
import quorumbook.labs.kit.Disturbance;
import quorumbook.labs.kit.Polling;
import quorumbook.labs.kit.Trial;
import quorumbook.labs.kit.Worker;
import quorumbook.labs.kit.ZooKeeperFaults;

/** One worker that competes for the lock. It is blocked inside {@code report("acquired")} until the scenario lets it continue. */
final class Contender {
    static final String ACQUIRED = "acquired";
    static final String USE = "use";
    static final String RELEASED = "released";

    private static final List<String> REPORTS = List.of(ACQUIRED, USE, RELEASED);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Far more requests than any case needs. A program with a busy loop is failed early, because it would make every case slow. */
    private static final int MAX_REQUESTS = 300;

    private final Case run;
    private final LockQueue queue;
    private final Worker worker;
    private volatile boolean lostACreate;

    /** How many reports all workers had made when this worker's current call began. */
    private volatile int earlierReports;

    Contender(Case run, LockQueue queue, String name) {
        this.run = run;
        this.queue = queue;
        this.worker = run.worker(name).holdAt(report -> report.what().equals(ACQUIRED));
    }

    Worker worker() {
        return worker;
    }

    /** A fault that drops the connection at this worker's create request, and runs {@code meanwhile} before the worker reconnects. */
    Disturbance lostCreate(String description, Trial.Action meanwhile) {
        return Disturbance.disconnection(description, () -> {
                    lostACreate = true;
                    meanwhile.run();
                })
                .on(RequestKind.CREATE)
                .where(request ->
                        request.operation().equals("multi") || request.path().startsWith(queue.path() + "/"));
    }

    List<Disturbance> lostCreates() {
        return List.of(
                lostCreate("the connection is lost, and this reply never arrives", () -> {}),
                lostCreate("the connection is lost, and this request never arrives", () -> {})
                        .beforeRequest());
    }

    /**
     * Runs the action, and attributes a failure to the claim. If a create request or its reply was lost and the claim has not failed in
     * earlier searches, the loss is the likely cause, so the failure is attributed to {@link Lock#RECOVERS} instead.
     */
    private void runForClaim(Claim claim, Trial.Action action) throws Exception {
        run.charge(lostACreate && !run.hasFailed(claim) ? Lock.RECOVERS : claim, action);
    }

    void start() throws Exception {
        worker.prepare().start(Call.of("work", queue.path()));
    }

    /** Calls {@code work} once more, after its last call has ended. */
    void startAgain() throws Exception {
        earlierReports = run.evidence().all(Event.Reported.class).size();
        worker.holdAt(report -> report.what().equals(ACQUIRED));
        start();
    }

    /** Starts the worker, and returns the name of its znode. */
    String join() throws Exception {
        start();
        String expected = "{1} has an ephemeral sequential znode directly below the lock";
        run.await(
                Worker.CALL_TIMEOUT,
                () -> hasEndedOrReported(ACQUIRED)
                        || !ownEntries(queue.entries()).isEmpty(),
                Boolean::booleanValue,
                expected,
                "it has none",
                worker.name());
        List<LockQueue.QueueEntry> workerEntries = ownEntries(queue.entries());
        if (workerEntries.isEmpty()) {
            failIfCallThrew();
        }
        run.expect(!workerEntries.isEmpty(), expected, "it has none", workerEntries, worker.name());
        String name = workerEntries.get(0).name();
        run.expect(workerEntries.get(0).session() != 0, expected, "its znode is persistent", name, worker.name());
        run.expect(
                queue.hasServerAssignedNumber(name),
                expected,
                "its znode is {0}, without a sequence number from the server",
                name,
                worker.name());
        return name;
    }

    /** Waits until the worker is idle, and either holds the lock (if it is first in the queue) or watches its predecessor's znode. */
    void awaitAllowedPosition() throws Exception {
        awaitAllowedPositionOnce();
        run.settle();
        awaitAllowedPositionOnce();
        runForClaim(
                Lock.ONE_WOKEN,
                () -> run.expect(
                        worker.link().requests() <= MAX_REQUESTS,
                        "{0} sends no requests until its watch fires",
                        "it has a watch, but keeps sending requests",
                        worker.name()));
    }

    private void awaitAllowedPositionOnce() throws Exception {
        Position observedPosition = run.await(
                TIMEOUT,
                this::position,
                now -> isAtAllowedPosition(now)
                        || violation(now).isPresent()
                        || worker.end().isPresent(),
                "{1} has one znode, and watches its predecessor or acquires the lock",
                "{0}",
                worker.name());
        if (violation(observedPosition).isPresent()) {
            Position.Violation violation = violation(observedPosition).orElseThrow();
            runForClaim(
                    violation.claim(), () -> run.expect(false, "{0}", "{1}", violation.expected(), violation.actual()));
        }
        runForClaim(Lock.NEXT_ACQUIRES, () -> {
            failIfCallThrew();
            run.expect(
                    worker.end().isEmpty(),
                    "{0} waits for its turn and does its work",
                    "its call ended before that",
                    worker.name());
        });
    }

    /** Whether the worker holds the lock or waits correctly. Once ONE_WOKEN has failed, any wait passes, to count that mistake once. */
    private boolean isAtAllowedPosition(Position position) {
        return position.isAtAllowedPosition() || (run.hasFailed(Lock.ONE_WOKEN) && position.isWaiting());
    }

    private Optional<Position.Violation> violation(Position position) {
        return position.violation()
                .filter(found -> !(found.claim().equals(Lock.ONE_WOKEN) && run.hasFailed(Lock.ONE_WOKEN)));
    }

    private Position position() throws Exception {
        // Read the queue last. A worker that acted correctly on an earlier state of the queue is then not judged wrong
        // for a later state.
        boolean acquired = hasReported(ACQUIRED);
        List<String> watched = List.copyOf(worker.watches());
        List<LockQueue.QueueEntry> entries = queue.entries();
        return new Position(queue.path(), acquired, watched, paths(entries), paths(ownEntries(entries)));
    }

    /** Expects that the worker, which is the first in the queue, acquires the lock, works, and releases it. */
    void work() throws Exception {
        runForClaim(Lock.NEXT_ACQUIRES, () -> {
            awaitAllowedPositionOnce();
            advanceTo(USE);
            advanceTo(RELEASED);
            worker.release();
            run.await(
                    TIMEOUT,
                    worker::end,
                    Optional::isPresent,
                    "the call of {1} returns after released",
                    "it has not ended",
                    worker.name());
            worker.awaitReturn();
            if (run.hasFailed(Lock.NEXT_ACQUIRES)) {
                // The program may forget to delete its znode. Delete it here, or it would block the rest of the
                // scenario.
                for (LockQueue.QueueEntry leftover : ownEntries(queue.entries())) {
                    queue.remove(leftover.name());
                }
            }
            run.await(
                    Worker.REACTION_TIMEOUT,
                    () -> ownEntries(queue.entries()),
                    List::isEmpty,
                    "{1} deletes its znode after its work",
                    "it returned and left its znode in the queue",
                    worker.name());
        });
    }

    private void advanceTo(String next) throws Exception {
        String expected = "{1} reports acquired, use, released";
        worker.releaseUntil(report -> report.what().equals(next));
        run.await(TIMEOUT, this::reports, any -> hasEndedOrReported(next), expected, "it reported {0}", worker.name());
        failIfCallThrew();
        run.expect(
                reports().equals(REPORTS.subList(0, REPORTS.indexOf(next) + 1)),
                expected,
                "it reported {0}",
                reports(),
                worker.name());
        if (run.hasFailed(Lock.ONE_HOLDER)) {
            return;
        }
        runForClaim(
                Lock.ONE_HOLDER,
                () -> run.expect(
                        !ownEntries(queue.entries()).isEmpty(),
                        "the holder's znode stays until the holder has reported released",
                        "{0} reported {1} when its znode was gone",
                        worker.name(),
                        next));
    }

    /** Lets a worker that has lost the lock return from its report, once its watchers have had time to learn of the loss. */
    void resume() throws Exception {
        run.pauseForProgram(Polling.SILENCE, "its watchers learn of the loss");
        run.step("report(\"acquired\") returns in {0}", worker::release, worker.name());
    }

    void expectToStop() throws Exception {
        run.await(
                TIMEOUT,
                () -> hasEndedOrReported(USE),
                Boolean::booleanValue,
                "the call of {1} returns or throws",
                "it has not ended",
                worker.name());
        run.expect(!hasReported(USE), "{0} skips its work", "it reported use without holding the lock", worker.name());
    }

    /** Expects the worker to wait while the lock is held. Unlike {@link #awaitAllowedPosition}, allows a znode of the worker's old session. */
    void expectToWait() throws Exception {
        run.bench()
                .patience()
                .holds(
                        TIMEOUT,
                        () -> hasEndedOrReported(ACQUIRED) || !worker.watches().isEmpty());
        run.settle();
        run.expect(
                !hasReported(ACQUIRED),
                "{0} does not acquire a lock that is held",
                "it reported acquired",
                worker.name());
    }

    /** Expects that the worker acquires the free lock. A worker that has lost its session may also return without the lock. */
    void expectToAcquire(ZooKeeperFaults faults) throws Exception {
        String expected = "{1} acquires the free lock, or throws an exception";
        run.await(
                TIMEOUT,
                () -> hasEndedOrReported(ACQUIRED),
                Boolean::booleanValue,
                expected,
                "it is still waiting",
                worker.name());
        failIfCallThrew();
        run.expect(
                hasReported(ACQUIRED) || faults.hasLostSession(worker),
                expected,
                "it returned without doing its work",
                "",
                worker.name());
    }

    void expectToEnd() throws Exception {
        run.await(
                TIMEOUT,
                worker::end,
                Optional::isPresent,
                "the call of {1} ends once the server is back",
                "it has not ended",
                worker.name());
        failIfCallThrew();
    }

    void expectNoZnode() throws Exception {
        run.await(
                Worker.REACTION_TIMEOUT,
                () -> ownEntries(queue.entries()).stream()
                        .map(entry -> LockQueue.abbreviated(entry.name()))
                        .toList(),
                List::isEmpty,
                "{1} leaves no znode in the queue, however its call ends",
                "its session is alive and still owns {0}, which blocks everyone behind it",
                worker.name());
    }

    boolean hasEndedOrReported(String report) {
        return worker.end().isPresent() || hasReported(report);
    }

    /** Fails the case if the call has thrown. */
    private void failIfCallThrew() throws InterruptedException {
        if (worker.end().isPresent()) {
            worker.awaitReturn();
        }
    }

    private boolean hasReported(String report) {
        return reports().contains(report);
    }

    private List<String> reports() {
        return run.evidence().all(Event.Reported.class).stream()
                .skip(earlierReports)
                .filter(report -> report.worker().equals(worker.name()))
                .map(Event.Reported::what)
                .filter(REPORTS::contains)
                .distinct()
                .toList();
    }

    /** The znodes of this worker's sessions, and all persistent znodes. These have no owner, so the first worker to join is blamed. */
    private List<LockQueue.QueueEntry> ownEntries(List<LockQueue.QueueEntry> entries) {
        List<Long> sessions =
                worker.link().handshakes().stream().map(Handshake::granted).toList();
        return entries.stream()
                .filter(entry -> entry.session() == 0 || sessions.contains(entry.session()))
                .toList();
    }

    private List<String> paths(List<LockQueue.QueueEntry> entries) {
        return entries.stream().map(entry -> queue.path() + "/" + entry.name()).toList();
    }
}
